package core

// RPC kinds for raftstore.Host.Ask and Fetch. Nodes of different versions communicate during an
// upgrade, so numbers never change meaning and new fields are only appended.
const (
	AskReport             = 1  // node status: Report
	AskClusterChange      = 2  // to the catalog leader: ClusterChange
	AskGroupChange        = 3  // to a group's leader: groupChange
	AskClock              = 10 // current time: milliseconds, 8 bytes
	AskMemory             = 11 // whether a budget (8 bytes) fits; the response is lacksMemory
	AskGossip             = 12 // brute-force protection state
	QuestionHistory       = 20 // Fetch: a shard's history after a record
	QuestionWriteHistory  = 21 // Ask: write the history up to a record and report progress
	QuestionSpooled       = 22 // Fetch: bytes of a file in the spool
	QuestionStanding      = 23 // Ask: freshness of a spool file
	QuestionKeep          = 24 // Ask: copy a spool file
	QuestionDrop          = 25 // Ask: remove an upload
	QuestionExport        = 26 // Ask: the pieces of an export
	QuestionPiece         = 27 // Fetch: bytes of a piece of an export
	QuestionApplied       = 28 // Ask: a shard's applied index
	QuestionRefusals      = 40 // Ask: recent declines, in JSON
	QuestionRefusalCounts = 41 // Ask: decline counts, in JSON
	QuestionPace          = 42 // Ask: redemption latency, in JSON
	AskMarkDigest         = 60 // index of the entry at which all nodes compute a group's digest
	AskDigest             = 61 // the digest at that index
)
