package offers

import "github.com/scrip-engine/scrip/engine/internal/node"

// ScanArchive visits the archived records from seq on, until visit returns false. Together with
// the shard's AppendEncoded, it lets the views read the journal without allocating per record.
func (w *WholeJournal) ScanArchive(seq uint64, visit func(encoded []byte) bool) {
	if err := w.scanArchive(seq, visit); err != nil {
		w.Log.Error("cannot read the archive for the views", "shard", w.G.Index, "seq", seq, "error", err)
	}
}

func (w *WholeJournal) scanArchive(seq uint64, visit func(encoded []byte) bool) error {
	archived, _ := w.Archived()
	archive, err := node.Past(w.G)
	if err != nil {
		return err
	}
	var encoded []byte
	for ; seq <= archived; seq++ {
		encoded, err = archive.Record(encoded[:0], seq)
		if err != nil || !visit(encoded) {
			return err
		}
	}
	return nil
}
