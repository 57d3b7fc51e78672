package httpapi

// Referral paths exist with and without the program.

func removeReferee(x *exchange) error {
	program, code, err := x.memberParams()
	if err != nil {
		return err
	}
	holder, err := x.pathParam("holderId")
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Loyalty.RemoveReferee(x.ctx, x.call, program, code, holder))
}
