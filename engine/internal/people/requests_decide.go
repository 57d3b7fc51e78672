package people

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Decisions use compare-and-swap, so one of two concurrent decisions wins. The approver's request
// applies the change, or the leader does after a crash. Both use one idempotency key, so it is
// applied once (P3).

// Repeater replays an API call and returns the ID in its response.
type Repeater func(ctx context.Context, c core.Call, again *core.Repeat) (id string, err error)

// RepeatBy sets the function that applies approved changes. They wait until it is set.
func (e *People) RepeatBy(by Repeater) { e.repeater.Store(&by) }

// requestsEvery is how often the leader polls for unapplied approvals.
const requestsEvery = 5 * time.Second

// mayDecide requires an owner or admin other than the requester.
func (e *People) mayDecide(c *core.Call, body *requestBody) error {
	v := e.core.Catalog.View()
	person := personOf(v, e.core.Actor(c))
	switch role := e.roleOf(v.Document(person)); {
	case c.Caller.Role != core.RoleAdmin || !c.Caller.May(staff.Project, staff.Change):
		return core.Fail(c, wire.KeyForbidden, "Only owners and admins can approve or reject requests")
	case person == 0:
		return core.Fail(c, wire.KeyForbidden, "This key is not linked to a user: use one that an owner or admin created in the console")
	case role != staff.Owner && role != staff.Admin:
		return core.Fail(c, wire.KeyForbidden, "Only owners and admins can approve or reject requests")
	case person == body.Person:
		return core.Fail(c, wire.KeyForbidden, "You cannot approve your own request")
	}
	return nil
}

// ReleaseRequest approves a request and applies its change once.
func (e *People) ReleaseRequest(ctx context.Context, c core.Call, id string) (*wire.Request, error) {
	d, err := e.decide(ctx, &c, id, wire.RequestReleased, "")
	if err != nil {
		return nil, err
	}
	if d, err = e.carryOut(ctx, d); err != nil {
		return nil, core.Fail(&c, wire.KeyOutcomeUnknown, "The request is approved and will be applied later: "+err.Error())
	}
	out := e.renderRequest(&c, d)
	if out.Status == wire.RequestStale || out.Status == wire.RequestFailed {
		return nil, core.Fail(&c, wire.KeyOutdatedCopy, out.Answer)
	}
	return out, nil
}

// DeclineRequest rejects an approval request.
func (e *People) DeclineRequest(ctx context.Context, c core.Call, id string, req *wire.RequestDecline) (*wire.Request, error) {
	d, err := e.decide(ctx, &c, id, wire.RequestDeclined, req.Reason)
	if err != nil {
		return nil, err
	}
	return e.renderRequest(&c, d), nil
}

// WithdrawRequest withdraws the caller's own request.
func (e *People) WithdrawRequest(ctx context.Context, c core.Call, id string) error {
	_, err := e.decide(ctx, &c, id, wire.RequestWithdrawn, "")
	return err
}

// decide resolves a pending request. It is idempotent for the same actor and decision.
func (e *People) decide(ctx context.Context, c *core.Call, id, status, answer string) (*catalog.Document, error) {
	for range core.EditAttemptsMax {
		d, body, err := e.findRequest(ctx, c, id, core.RoleViewer)
		actor := e.core.Actor(c)
		switch {
		case err != nil:
		case status != wire.RequestWithdrawn:
			err = e.mayDecide(c, body)
		case actor != body.Asker:
			err = core.Fail(c, wire.KeyForbidden, "Only the requester can withdraw a request")
		}
		if err != nil {
			return nil, err
		}
		switch now := e.statusOf(d, body); {
		case body.Decider == actor && (now == status || status == wire.RequestReleased && now == wire.RequestDone):
			return d, nil
		case now == wire.RequestStale:
			return nil, core.Fail(c, wire.KeyOutdatedCopy, "The resource has changed since approval was requested")
		case now == wire.RequestFailed:
			return nil, core.Fail(c, wire.KeyOutdatedCopy, answerOf(body, now))
		case now != wire.RequestWaiting:
			return nil, core.Fail(c, wire.KeyOutdatedCopy, "The request is no longer pending")
		}
		body.Status, body.Answer, body.Decider, body.DecidedAt = status, answer, actor, e.core.DayOf(e.core.Catalog.View())
		if status == wire.RequestReleased && body.Need.Kind == wire.RequestFile {
			if err := e.countAnew(c, body); err != nil {
				return nil, err
			}
		}
		if d, err = e.putRequest(ctx, c, d, body); core.IsOvertaken(err) {
			continue
		}
		if err == nil && (status == wire.RequestDeclined || status == wire.RequestReleased && body.SendAgain) {
			e.tellAsker(ctx, c, d, body)
		}
		return d, err
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The request was modified concurrently; try again")
}

// countAnew recounts the free codes of an export request. A higher count makes it stale; with none
// it stays pending, since codes may be freed.
func (e *People) countAnew(c *core.Call, body *requestBody) error {
	v := e.core.Catalog.View()
	m := v.Campaign(body.Need.Campaign)
	singleUse := body.Call != nil && body.Call.File != nil && body.Call.File.SingleUse
	switch free := e.offers.CountForFile(v, m, e.offers.FreeSpans(v, m), singleUse); {
	case free == 0:
		return offers.NoneFree(c)
	case free > body.Need.Codes:
		body.Status, body.Answer = wire.RequestStale, "The resource has changed since approval was requested"
	default:
		body.Need.Codes = free
	}
	return nil
}

func (e *People) tellAsker(ctx context.Context, c *core.Call, d *catalog.Document, body *requestBody) {
	if body.Asker&catalog.ActorStaff != 0 {
		reader := e.offers.Default()
		r := e.renderRequest(&reader, d)
		e.mailAbout(ctx, c, e.core.Catalog.View().Document(body.Person), mails.RequestAnswered, r.DecidedBy.Name, r)
	}
}

// carryOut applies an approved change and records the outcome. After an error it must be retried.
func (e *People) carryOut(ctx context.Context, d *catalog.Document) (*catalog.Document, error) {
	known, ok := e.requests.Of(d)
	if !ok || known.SendAgain || e.statusOf(d, known) != wire.RequestReleased {
		return d, nil
	}
	body, companions := *known, e.companionsOf(d.Project, known)
	result, err := e.doReleased(ctx, d, &body)
	body.Status, body.Result = wire.RequestDone, result
	if err != nil {
		var told *wire.Error
		if !errors.As(err, &told) {
			return nil, err
		}
		switch info, _ := wire.Lookup(told.Key); {
		case told.Key == wire.KeyOutdatedCopy || core.IsReevaluate(err):
			body.Status, body.Answer = wire.RequestStale, "The resource has changed since approval was requested"
		case info.Family == wire.FamilyRetry || info.Family == wire.FamilyUnknown:
			return nil, err
		default:
			why := []rune(cmp.Or(told.Details, told.Message))
			body.Status, body.Answer = wire.RequestFailed, string(why[:min(len(why), reasonCharsMax)])
		}
	}
	own := core.OwnCall(d.Project)
	over, err := e.putRequest(ctx, &own, d, &body)
	if now := e.core.Catalog.View().Document(d.Ordinal); core.IsOvertaken(err) && now != nil {
		return now, nil
	}
	if err == nil {
		e.tellAsker(ctx, &own, over, &body)
		e.askAgain(ctx, d.Project, &body, companions)
	}
	return over, err
}

// doReleased runs the call with the requester's current permissions. Exports run as the approver.
func (e *People) doReleased(ctx context.Context, d *catalog.Document, body *requestBody) (result string, err error) {
	c := core.OwnCall(d.Project)
	c.Key = cmp.Or(body.Call.Key, d.ID)
	if file := body.Call.File; file != nil {
		core.Proof(&c.Caller).By = body.Decider
		export, err := e.Export(ctx, c, file)
		if err != nil {
			return "", err
		}
		body.Kept = export.KeptID
		return export.ID, nil
	}
	return e.repeatAsAsker(ctx, &c, body)
}

// repeatAsAsker switches c to the requester and replays the call, which has no effect unless it
// matches the approved change.
func (e *People) repeatAsAsker(ctx context.Context, c *core.Call, body *requestBody) (result string, err error) {
	repeat := e.repeater.Load()
	if repeat == nil {
		return "", core.Fail(c, wire.KeyUnavailable, "No server is available to apply the change")
	}
	var there bool
	if v := e.core.Catalog.View(); body.Asker&catalog.ActorStaff == 0 {
		c.Caller, there = e.ActsAs(c.Caller.Project, v.Key(body.Asker).ID)
	} else {
		c.Caller.Staff, core.Proof(&c.Caller).By = e.roleOf(v.Document(body.Person)), body.Asker
		there = c.Caller.Staff != 0
	}
	if !there {
		return "", core.Fail(c, wire.KeyForbidden, askerIsGone)
	}
	core.Proof(&c.Caller).Release = &core.Release{Shown: &body.Need}
	return (*repeat)(ctx, *c, &body.Call.Repeat)
}

// SentAgain reports whether the call uploads an approved file. If so, it sets the request ID as
// idempotency key, so the file creates one job.
func (e *People) SentAgain(c *core.Call, n *core.Need) (released bool) {
	now := e.core.DayOf(e.core.Catalog.View())
	e.eachRequest(c.Caller.Project, func(d *catalog.Document, body *requestBody) {
		if body.SendAgain && body.Asker == e.core.Actor(c) && (body.Status == wire.RequestReleased || body.Status == wire.RequestDone) &&
			now < body.DecidedAt+releaseLasts.Milliseconds() && offers.SameNeed(&body.Need, n) {
			released, c.Key, core.Proof(&c.Caller).Release = true, d.ID, &core.Release{Met: true, Request: d.Ordinal}
		}
	})
	return released
}

// JobBegun completes the request for a re-uploaded file. On failure the request expires; its key
// still prevents a second job.
func (e *People) JobBegun(ctx context.Context, c *core.Call, job string) {
	r := core.Proof(&c.Caller).Release
	if r == nil {
		return
	}
	d := e.core.Catalog.View().Document(r.Request)
	if known, ok := e.requests.Of(d); ok && known.Status == wire.RequestReleased {
		body := *known
		body.Status, body.Result = wire.RequestDone, job
		if _, err := e.putRequest(ctx, c, d, &body); err != nil && !core.IsOvertaken(err) {
			e.core.Log.Warn("failed to mark an approved request as done", "request", d.ID, "error", err)
		}
	}
}

// runRequests applies outstanding approvals and prunes requests.
func (e *People) runRequests(ctx context.Context) {
	t := time.NewTicker(requestsEvery)
	defer t.Stop()
	for {
		for _, p := range e.core.Catalog.View().Projects() {
			var failed []error
			e.eachRequest(p.Ordinal, func(d *catalog.Document, _ *requestBody) {
				_, err := e.carryOut(ctx, d)
				failed = append(failed, err)
			})
			if err := errors.Join(append(failed, e.tidyRequests(ctx, p.Ordinal, 0))...); err != nil && ctx.Err() == nil {
				e.core.WarnSeldom("requests", "failed to apply an approved request; retrying", "error", err)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// tidyRequests persists effective statuses and deletes old closed requests, freeing the given
// number of slots.
func (e *People) tidyRequests(ctx context.Context, project uint32, room int) error {
	var failed []error
	c, v := core.OwnCall(project), e.core.Catalog.View()
	over := v.CountDocuments(project, requestKind.Kind) + room - requestsMax
	e.eachRequest(project, func(d *catalog.Document, known *requestBody) {
		body := *known
		if body.Status = e.statusOf(d, known); body.Status != known.Status {
			body.Answer = answerOf(known, body.Status)
			if _, err := e.putRequest(ctx, &c, d, &body); !core.IsOvertaken(err) {
				failed = append(failed, err)
			}
		} else if d.Key == "" && (over > 0 || e.core.DayOf(v) >= d.Updated+requestKept.Milliseconds()) {
			over--
			if err := e.core.DeleteDocument(ctx, &c, requestKind, d.ID); !core.IsKey(err, wire.KeyNotFound) {
				failed = append(failed, err)
			}
		}
	})
	return cmp.Or(failed...)
}

// patchReleases adds approval settings to body. Tightening them requires two approvers.
func (e *People) patchReleases(c *core.Call, said wire.Opt[wire.ReleasesUpdate], body *catalog.UpdateProject) error {
	was := offers.ProjectOf(c, e.core.Catalog.View()).Releases
	now, req := was, &said.Value
	if said.Null {
		now = catalog.Releases{}
	}
	if req.Campaigns.Set {
		now.Campaigns = req.Campaigns.Value
	}
	stricter := []bool{now.Campaigns && !was.Campaigns}
	for _, b := range [...]struct {
		name string
		said wire.Opt[int64]
		from *int64
	}{{"budget_above", req.BudgetAbove, &now.BudgetFrom}, {"card_above", req.CardAbove, &now.CardFrom}, {"codes_above", req.CodesAbove, &now.CodesFrom}} {
		switch above, ok := b.said.Get(); {
		case ok && (above < 0 || above > coupon.AmountMax):
			return core.Field(c, wire.KeyInvalidPayload, "releases."+b.name, "must be 0 or more, or null to require no approval")
		case ok:
			stricter, *b.from = append(stricter, *b.from == 0 || above+1 < *b.from), above+1
		case b.said.Null:
			*b.from = 0
		}
	}
	if slices.Contains(stricter, true) && e.Deciders() < 2 {
		return core.Field(c, wire.KeyInvalidPayload, "releases", "needs two owners or admins who can sign in")
	}
	if now != was { // clients echo the setting, and older nodes cannot decode it
		body.Releases = catalog.Set(now)
	}
	return nil
}

// makerOf returns the member to record as a new key's creator, or 0 while older nodes remain.
func (e *People) makerOf(ctx context.Context, c *core.Call) (uint32, error) {
	person := personOf(e.core.Catalog.View(), e.core.Actor(c))
	switch err := e.core.VersionFor(ctx, catalog.Since(&catalog.CreateKey{Maker: person})); {
	case errors.Is(err, core.ErrOlderNodes):
		return 0, nil
	case err != nil:
		return 0, core.Replication(c, err)
	}
	return person, nil
}
