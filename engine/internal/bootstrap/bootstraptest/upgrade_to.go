package bootstraptest

// UpgradeTo reopens the directory with a release that supports the given log version.
func (w *World) UpgradeTo(version uint32) {
	w.Helper()

	w.Close()
	w.change = append(w.change, Older(version))
	w.Open()
}
