package catalog

import "reflect"

// The formats of the log, which raftstore calls versions. Nodes serve in Format8 or later, and the older
// ones matter only to the replay of old logs.
const (
	// NewestVersion is the newest format that this package can read.
	NewestVersion = Format9
	// Format9 has everything that v1.7.0 cannot read or would apply differently.
	Format9 = 9
	// Format8 is that of v1.7.0.
	Format8 = 8
	// Format7 is that of v1.6.0.
	Format7 = 7
	// Format6 is that of v1.5.0.
	Format6 = 6
	// AuditVersion is the first format with the audit log.
	AuditVersion = 2
	firstVersion = 1
)

// The last kinds that v1.7.0 can read.
const (
	lastKindOfFormat8     = KindEndChangeRun
	lastDocumentOfFormat8 = DocumentPlanPage
)

// Since returns the format that a command needs, or 0 if every serving node can read it. During a rolling
// upgrade, a command that older nodes cannot read would stop them, so proposers wait for it.
//
// A new kind needs the newest format automatically. A new field needs the tag `since:"9"`, and must be
// omitted from JSON when empty.
func Since(b Body) uint32 {
	if b.kind() > lastKindOfFormat8 || hasNewValue(reflect.ValueOf(b)) {
		return Format9
	}

	return 0
}

// hasNewValue reports whether v has a field or a kind of document that format 8 lacks.
func hasNewValue(v reflect.Value) bool {
	switch t := v.Type(); t.Kind() {
	case reflect.Uint8:
		return t == reflect.TypeFor[DocumentKind]() && DocumentKind(v.Uint()) > lastDocumentOfFormat8
	case reflect.Pointer:
		return !v.IsNil() && hasNewValue(v.Elem())
	case reflect.Slice:
		return t.Elem().Kind() == reflect.Struct && hasNewElement(v)
	case reflect.Struct:
		for field, value := range v.Fields() {
			if isNewField(field) && !value.IsZero() || hasNewValue(value) {
				return true
			}
		}
	}

	return false
}

func hasNewElement(slice reflect.Value) bool {
	for i := range slice.Len() {
		if hasNewValue(slice.Index(i)) {
			return true
		}
	}

	return false
}

func isNewField(f reflect.StructField) bool { return f.Tag.Get("since") == "9" }
