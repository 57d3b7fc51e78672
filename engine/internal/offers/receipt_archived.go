package offers

import "github.com/scrip-engine/scrip/shard"

// lookWithReceipt is Look for callers that need the receipt of r.Query.Key wherever it is.
func (r *codeRef) lookWithReceipt(l *shard.Look) error {
	r.Lookup(l)
	return r.addArchivedReceipt(l)
}

// addArchivedReceipt completes a Look that did not find the key's receipt in memory.
func (r *codeRef) addArchivedReceipt(l *shard.Look) error {
	q := &r.Query
	if !r.Known || !l.View.Found || l.HasReceipt && l.Receipt.Key == q.Key {
		return nil
	}
	k := shard.KeyRef{Kind: q.Kind, Slot: l.View.Slot, Key: q.Key, Anchor: uint64(l.View.Ordinal)}
	if q.Kind == shard.KindCreate {
		k.Anchor, k.Code = 0, q
	}
	found, err := r.Group.ArchivedReceipt(k, &l.Receipt)
	l.HasReceipt = l.HasReceipt || found
	return err
}

// readArchivedReceipt completes loadReceipt, and must precede every decline: the first attempt of
// a retried request may have used up the code.
func (ld *loader) readArchivedReceipt() error {
	a := &ld.anchor
	if a.err != nil || a.part == nil || !ld.group.State.HasArchivedKeys() || ld.receipt != nil && ld.receipt.Key == ld.id.Key {
		return a.err
	}
	if a.name != 0 {
		switch found, err := ld.group.ArchivedReceipt(a.keyRef(ld.id.Key), &ld.buf.receipt); {
		case err != nil:
			return err
		case found:
			ld.receipt = &ld.buf.receipt
			return nil
		}
	}
	for i := range ld.Codes {
		p := &ld.Codes[i]
		if err := p.Ref.addArchivedReceipt(p.Look); err != nil {
			return err
		}
	}
	ld.loadReceipt()
	return nil
}
