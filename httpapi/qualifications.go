package httpapi

import "github.com/scrip-engine/scrip/wire"

// qualify handles POST /v1/qualifications.
func qualify(x *exchange) error {
	found, err := runQualification(x, "")
	if err != nil {
		return err
	}
	return x.write(found)
}

func qualifyLegacy(scenario string) handler {
	return func(x *exchange) error {
		found, err := runQualification(x, scenario)
		if err != nil {
			return err
		}
		return x.write(&found.Redeemables)
	}
}

// runQualification runs the request. A non-empty scenario overrides the body's and uses the maximum page
// size.
func runQualification(x *exchange, scenario string) (*wire.Qualification, error) {
	req := new(wire.QualificationRequest)
	if err := x.checkDecoded(req, req.Decode(x.body)); err != nil {
		return nil, err
	}
	if scenario != "" {
		req.Scenario, req.Options = scenario, wire.QualificationOptions{Limit: wire.Some[int64](wire.QualificationsMax)}
	}
	if err := x.acquireOrderMemory(&req.Cart); err != nil {
		return nil, err
	}
	found, err := x.server.engine.Qualification.Qualify(x.ctx, x.call, req)
	if err != nil {
		return nil, err
	}
	for i := range found.Redeemables.Data {
		if redeemable := &found.Redeemables.Data[i]; redeemable.Object == wire.ObjectVoucher {
			redeemable.Metadata = x.redactMetadata(redeemable.Metadata)
		}
	}
	return found, nil
}
