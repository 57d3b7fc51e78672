package offers

import "errors"

var errScanStopped = errors.New("scan stopped")

// ScanArchive visits the archived records from seq on, until visit returns false. Together with
// the shard's AppendEncoded, it lets the views read the journal without allocating per record.
func (w *WholeJournal) ScanArchive(seq uint64, visit func(encoded []byte) bool) {
	archived, _ := w.Archived()
	err := w.G.CompleteHistory()
	if err == nil {
		err = w.G.History.Scan(seq-1, archived, func(encoded []byte) error {
			if !visit(encoded) {
				return errScanStopped
			}
			return nil
		})
	}
	if err != nil && !errors.Is(err, errScanStopped) {
		w.Log.Error("cannot read the archive for the views", "shard", w.G.Index, "seq", seq, "error", err)
	}
}
