package httpapi

import (
	"bytes"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/wire"
)

// Browsers call /client/v1 from the project's allowed origins, with a public key that is not
// secret.

const clientPath = "/client/"

// declineLatencyStep quantizes the latency of declines so that timing does not reveal whether a code
// exists. It far exceeds validation time but is imperceptible.
const declineLatencyStep = 20 * time.Millisecond

// authenticatePublic checks the public key and the origin.
func (x *exchange) authenticatePublic() error {
	h := &x.http.Request.Header
	appID, token := h.Peek("X-Client-Application-Id"), h.Peek("X-Client-Token")
	caller, ok := engine.Caller{}, false
	if plausible(appID) && plausible(token) {
		caller, ok = x.server.engine.Access.AuthenticatePublic(appID, token)
	}
	if !ok {
		return x.server.unauthorizedError(appID)
	}
	origin := h.Peek(fasthttp.HeaderOrigin)
	// browsers omit Origin in this case
	sameSite := len(origin) == 0 && bytes.Equal(h.Peek("Sec-Fetch-Site"), []byte("same-origin"))
	if !sameSite && !x.server.engine.Access.OriginAllowed(caller.Project, origin) {
		x.server.calls.denied(nil, caller)
		return rejectField(wire.KeyForbidden, fasthttp.HeaderOrigin, "This origin is not allowed for the project's public keys")
	}
	x.call.Caller = caller
	x.shopper = auth.Shopper{Token: string(h.Peek(headerCustomerToken)), Network: x.network(), Delay: new(time.Duration)}
	return nil
}

// padLatency delays a declined public request to a multiple of declineLatencyStep, plus the delay
// that the engine imposes on guessing.
func (x *exchange) padLatency() {
	var penalty time.Duration
	if x.shopper.Delay != nil {
		penalty = *x.shopper.Delay
	}

	if penalty == 0 && !x.declined && (x.route.access != accessClient || x.http.Response.StatusCode() < 400) {
		return
	}
	x.releaseSlot() // hold no slot while sleeping
	next := time.NewTimer(penalty + declineLatencyStep - time.Since(x.started)%declineLatencyStep)
	defer next.Stop()
	select {
	case <-next.C:
	case <-x.server.streaming.Done(): // the server stops
	}
}

// publicValidate handles POST /client/v1/validations.
func publicValidate(x *exchange) error {
	var req wire.RedeemRequest
	if err := x.checkDecoded(&req, req.Decode(x.body)); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}
	if x.dry && req.Session != nil { // public keys cannot simulate a reservation
		return errNoDryRun("dry")
	}

	return x.schedule(validationPriority(&req), func(x *exchange) error {
		x.validationConsistency(&req)

		return x.afterBarrier(func(x *exchange) error {
			var out wire.ValidationResponse
			if err := x.server.engine.Access.PublicValidate(x.ctx, x.call, x.shopper, &req, &out); err != nil {
				return err
			}
			x.declined = !out.Valid || len(out.Inapplicable) > 0
			return x.write(&out)
		})
	})
}

// publicValidateVoucher handles the browser SDK's GET /client/v1/validate.
func publicValidateVoucher(x *exchange) error {
	code, body, err := x.queryBody()
	if err != nil {
		return err
	}
	if code == "" {
		return rejectField(wire.KeyInvalidQueryParams, "code", "code is missing")
	}
	var req wire.RedeemRequest
	if err := x.checkDecoded(&req, req.DecodeFor(code, body)); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}
	if x.dry && req.Session != nil { // public keys cannot simulate a reservation
		return errNoDryRun("dry")
	}

	return x.schedule(validationPriority(&req), func(x *exchange) error {
		x.validationConsistency(&req)

		return x.afterBarrier(func(x *exchange) error {
			out, err := x.server.engine.Access.PublicValidateVoucher(x.ctx, x.call, x.shopper, code, &req)
			if err != nil {
				return err
			}
			x.declined = !out.Valid
			return x.write(out)
		})
	})
}

// publicValidatePromotions handles GET /client/v1/promotions/validation, which the browser SDK
// calls without a code.
func publicValidatePromotions(x *exchange) error {
	_, body, err := x.queryBody()
	if err != nil {
		return err
	}
	var req wire.RedeemRequest
	if err := x.checkDecoded(&req, req.DecodeCart(body)); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}

	x.validationConsistency(&req)

	return x.afterBarrier(func(x *exchange) error {
		return x.respond(x.server.engine.Access.PublicValidatePromotions(x.ctx, x.call, x.shopper, &req))
	})
}

// publicRedeem handles POST /client/v1/redemptions.
func publicRedeem(x *exchange) error {
	pair := new(redeemPair)
	if err := x.checkDecoded(&pair.req, pair.req.Decode(x.body)); err != nil {
		return err
	}
	if err := x.redeemPublic(pair); err != nil {
		return err
	}
	return x.write(&pair.out)
}

// publicRedeemVoucher handles the legacy POST /client/v1/redeem.
func publicRedeemVoucher(x *exchange) error {
	code := string(x.http.QueryArgs().Peek("code"))
	if code == "" {
		return rejectField(wire.KeyInvalidQueryParams, "code", "code is missing")
	}
	x.code = code
	pair := new(redeemPair)
	if err := x.checkDecoded(&pair.req, pair.req.DecodeFor(code, x.body)); err != nil {
		return err
	}
	if err := queryTracking(x, &pair.req.TrackingID, wire.KeyInvalidPayload); err != nil {
		return err
	}
	x.call.SingleRedemption = true
	if err := x.redeemPublic(pair); err != nil {
		return err
	}
	if len(pair.out.Redemptions) != 1 {
		return reject(wire.KeyInternalError, "")
	}
	return x.write(&pair.out.Redemptions[0])
}

func (x *exchange) redeemPublic(pair *redeemPair) error {
	if err := x.acquireOrderMemory(&pair.req); err != nil {
		return err
	}
	x.reachedEngine = true
	if err := x.server.engine.Access.PublicRedeem(x.ctx, x.call, x.shopper, &pair.req, &pair.out); err != nil {
		return err
	}
	pair.echoKey(x.call.Key)
	x.setReplayedHeader(&pair.out)
	return nil
}
