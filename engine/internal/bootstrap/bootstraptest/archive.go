package bootstraptest

// ArchiveEarly archives every record, as memory pressure would.
func (w *World) ArchiveEarly() {
	w.Helper()
	for _, g := range w.Core.Shards {
		w.OK(w.Node.ArchiveEarly(w.Context(), g, g.State.LastSeq()))
	}
}
