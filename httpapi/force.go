package httpapi

// readForce reads the parameter that lets a deletion destroy gift card balances.
func (x *exchange) readForce() error {
	q := x.query()
	x.call.Force = q.oneOf("force", "true", "false") == "true"

	return q.err
}

// deleteVoucher handles DELETE /v1/vouchers/{code}.
func deleteVoucher(x *exchange) error {
	if err := x.readForce(); err != nil {
		return err
	}

	return deleteOne(x, x.server.engine.Vouchers.DeleteVoucher)
}
