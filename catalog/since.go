package catalog

import (
	"reflect"
	"strconv"
)

// During a rolling upgrade, committing a command that older nodes cannot read would stop them.
// Since returns the log version that a command requires, and proposers wait for it (see
// RaiseVersion in raftstore).
//
// New kinds require the newest version automatically. A new field needs a tag such as `since:"9"`
// and must be omitted from JSON when empty.
const (
	// NewestVersion is the newest active version that this package can read.
	NewestVersion = Format9
	// Format9 gates everything that v1.7.0 cannot read or would apply differently.
	Format9 = 9
	// Format8 gates everything that v1.6.0 cannot read or would apply differently.
	Format8 = 8
	// Format7 gates everything that v1.5.0 cannot read or would apply differently.
	Format7 = 7
	// Format6 gates everything that v1.4.0 cannot read or would apply differently.
	Format6 = 6
	// Format5 gates everything that v1.3.0 cannot read or would apply differently.
	Format5 = 5
	// Format4 gates everything that v1.2.0 cannot read or would apply differently.
	Format4 = 4
	// AuditVersion is the first version with the audit log.
	AuditVersion = 2
	// OrdersVersion is the first version that prevents paying an order twice under different keys.
	OrdersVersion = 3
	firstVersion  = 1
)

// newestKinds has, for each released version, the newest kind of a command and the newest kind of a document.
var newestKinds = [NewestVersion]struct {
	command  Kind
	document DocumentKind
}{
	firstVersion:  {KindPutDocuments, DocumentStaffSession},
	AuditVersion:  {KindCancelJob, DocumentWebhookState},
	OrdersVersion: {KindCancelJob, DocumentTill},
	Format4:       {KindCancelJob, DocumentBacktestReport},
	Format5:       {KindCancelJob, DocumentBacktestReport},
	Format6:       {KindApplyPlan, DocumentPlanPage},
	Format7:       {KindEndChangeRun, DocumentPlanPage},
	Format8:       {KindEndChangeRun, DocumentPlanPage},
}

// sinceKind returns the first version that satisfies the predicate, or NewestVersion.
func sinceKind(newest func(version int) bool) uint32 {
	for version := firstVersion; version < NewestVersion; version++ {
		if newest(version) {
			return uint32(version)
		}
	}
	return NewestVersion
}

// Since returns the first active version in which every node can read the command.
func Since(b Body) uint32 {
	need := sinceKind(func(version int) bool { return b.kind() <= newestKinds[version].command })
	return max(need, sinceLimits(b), sinceStacking(b), sinceDefaults(b), sinceOf(reflect.ValueOf(b).Elem()))
}

func sinceOf(v reflect.Value) uint32 {
	need := uint32(firstVersion)
	switch t := v.Type(); t.Kind() {
	case reflect.Uint8:
		if t == reflect.TypeFor[DocumentKind]() {
			need = sinceKind(func(version int) bool { return DocumentKind(v.Uint()) <= newestKinds[version].document })
		}
	case reflect.Pointer:
		if !v.IsNil() {
			need = sinceOf(v.Elem())
		}
	case reflect.Slice:
		if t.Elem().Kind() != reflect.Struct {
			break
		}
		for i := range v.Len() {
			need = max(need, sinceOf(v.Index(i)))
		}
	case reflect.Struct:
		for i := range t.NumField() {
			if !v.Field(i).IsZero() {
				need = max(need, sinceField(t.Field(i)))
			}
			need = max(need, sinceOf(v.Field(i)))
		}
	}
	return need
}

// sinceField returns the version in a field's since tag, or firstVersion.
func sinceField(f reflect.StructField) uint32 {
	tag := f.Tag.Get("since")
	if tag == "" {
		return firstVersion
	}
	version, err := strconv.ParseUint(tag, 10, 32)
	if err != nil || version > NewestVersion {
		panic("catalog: the tag of " + f.Name + " is not a version: " + tag)
	}
	return uint32(version)
}
