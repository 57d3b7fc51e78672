package redemption

// readArchivedReceipt completes loadReceipt, and must precede every decline: the first attempt of
// a retried request may have used up the code.
func (ld *loader) readArchivedReceipt() error {
	a := &ld.anchor
	hasAnchor := a.err == nil && a.part != nil
	isInMemory := ld.receipt != nil && ld.receipt.Key == ld.id.Key

	if !hasAnchor || isInMemory || !ld.verified().HasArchivedKeys() {
		return a.err
	}
	if a.name != 0 {
		switch found, err := ld.Group.ArchivedReceipt(a.keyRef(ld.id.Key), &ld.buf.receipt); {
		case err != nil:
			return err
		case found:
			ld.receipt = &ld.buf.receipt
			return nil
		}
	}
	for i := range ld.Codes {
		p := &ld.Codes[i]
		if err := p.Ref.AddArchivedReceipt(p.Look); err != nil {
			return err
		}
	}
	ld.loadReceipt()
	return nil
}
