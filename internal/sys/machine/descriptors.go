package machine

const (
	// The log and the views each have a Pebble database.
	databases = 2
	// Pebble's minimum and default.
	openTablesMin, openTablesMax = 74, 1000
	// otherFiles are logs, snapshots, segments of the history, uploads and listeners.
	otherFiles = 64
)

// OpenTables returns the open file limit per database, leaving most descriptors for connections.
func OpenTables(descriptors int) int {
	if descriptors == 0 {
		return openTablesMax
	}
	return min(max(descriptors/8, openTablesMin), openTablesMax)
}

// Connections returns the descriptors available for connections, or 0 if unknown.
func Connections(descriptors int) int {
	return max(descriptors-databases*OpenTables(descriptors)-otherFiles, descriptors/4)
}
