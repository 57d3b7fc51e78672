package access

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Decisions use compare-and-swap, so one of two concurrent decisions wins. The approver's request
// applies the change, or the leader does after a crash. Both use one idempotency key, so it is
// applied once (P3).

// repeater replays a stored API call and returns the ID from its response.
type repeater func(ctx context.Context, c core.Call, again *core.Repeat) (id string, err error)

// RepeatBy sets the function that applies approved changes. They wait until it is set.
func (p *Service) RepeatBy(by repeater) { p.repeater.Store(&by) }

// approvalPollInterval is how often the leader polls for unapplied approvals.
const approvalPollInterval = 5 * time.Second

// authorizeDecision requires an owner or admin other than the requester.
func (p *Service) authorizeDecision(c *core.Call, body *approvalRequest) error {
	v := p.core.Catalog.View()
	person := personOf(v, p.core.Actor(c))
	switch role := p.roleIn(c.Caller.Project, v.Document(person)); {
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
func (p *Service) ReleaseRequest(ctx context.Context, c core.Call, id string) (*wire.Request, error) {
	d, err := p.decide(ctx, &c, id, wire.RequestReleased, "")
	if err != nil {
		return nil, err
	}
	if d, err = p.applyApproved(ctx, d); err != nil {
		return nil, core.Fail(&c, wire.KeyOutcomeUnknown, "The request is approved and will be applied later: "+err.Error())
	}
	out := p.renderRequest(&c, d)
	if out.Status == wire.RequestStale || out.Status == wire.RequestFailed {
		return nil, core.Fail(&c, wire.KeyOutdatedCopy, out.Answer)
	}
	return out, nil
}

// DeclineRequest declines an approval request.
func (p *Service) DeclineRequest(ctx context.Context, c core.Call, id string, req *wire.RequestDecline) (*wire.Request, error) {
	d, err := p.decide(ctx, &c, id, wire.RequestDeclined, req.Reason)
	if err != nil {
		return nil, err
	}
	return p.renderRequest(&c, d), nil
}

// WithdrawRequest withdraws one of the caller's approval requests.
func (p *Service) WithdrawRequest(ctx context.Context, c core.Call, id string) error {
	_, err := p.decide(ctx, &c, id, wire.RequestWithdrawn, "")
	return err
}

// decide resolves a pending request. It is idempotent for the same actor and decision.
func (p *Service) decide(ctx context.Context, c *core.Call, id, status, comment string) (*catalog.Document, error) {
	for range core.EditAttemptsMax {
		d, body, err := p.findRequest(ctx, c, id, core.RoleViewer)
		actor := p.core.Actor(c)
		switch {
		case err != nil:
		case status != wire.RequestWithdrawn:
			err = p.authorizeDecision(c, body)
		case actor != body.Requester:
			err = core.Fail(c, wire.KeyForbidden, "Only the requester can withdraw a request")
		}
		if err != nil {
			return nil, err
		}
		switch now := p.statusOf(d, body); {
		case body.Decider == actor && (now == status || status == wire.RequestReleased && now == wire.RequestDone):
			return d, nil
		case now == wire.RequestStale:
			return nil, core.Fail(c, wire.KeyOutdatedCopy, "The resource has changed since approval was requested")
		case now == wire.RequestFailed:
			return nil, core.Fail(c, wire.KeyOutdatedCopy, decisionMessage(body, now))
		case now != wire.RequestWaiting:
			return nil, core.Fail(c, wire.KeyOutdatedCopy, "The request is no longer pending")
		}
		body.Status, body.Answer, body.Decider, body.DecidedAt = status, comment, actor, p.core.ExpiryTime(p.core.Catalog.View())
		if status == wire.RequestReleased && body.Need.Kind == wire.RequestFile {
			if err := p.recountFreeCodes(c, body); err != nil {
				return nil, err
			}
		}
		if d, err = p.putRequest(ctx, c, d, body); core.IsWriteConflict(err) {
			continue
		}
		if err == nil && (status == wire.RequestDeclined || status == wire.RequestReleased && body.SendAgain) {
			p.notifyRequester(ctx, c, d, body)
		}
		return d, err
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The request was modified concurrently; try again")
}

// recountFreeCodes recounts the free codes of an export request. A higher count makes it stale; with none
// it stays pending, since codes may be freed.
func (p *Service) recountFreeCodes(c *core.Call, body *approvalRequest) error {
	v := p.core.Catalog.View()
	m := v.Campaign(body.Need.Campaign)
	singleUse := body.Call != nil && body.Call.File != nil && body.Call.File.SingleUse
	switch free, err := p.vouchers.CountForExport(v, m, p.vouchers.FreeSpans(v, m), singleUse); {
	case err != nil:
		return core.AsWire(c, err)
	case free == 0:
		return vouchers.ErrNoFreeCodes(c)
	case free > body.Need.Codes:
		body.Status, body.Answer = wire.RequestStale, "The resource has changed since approval was requested"
	default:
		body.Need.Codes = free
	}
	return nil
}

func (p *Service) notifyRequester(ctx context.Context, c *core.Call, d *catalog.Document, body *approvalRequest) {
	if body.Requester&catalog.ActorStaff != 0 {
		reader := p.campaigns.Default()
		r := p.renderRequest(&reader, d)
		p.sendApprovalMail(ctx, c, p.core.Catalog.View().Document(body.Person), mails.RequestAnswered, r.DecidedBy.Name, r)
	}
}

// applyApproved applies an approved change and records the outcome. After an error it must be retried.
func (p *Service) applyApproved(ctx context.Context, d *catalog.Document) (*catalog.Document, error) {
	stored, ok := p.requests.Of(d)
	if !ok || stored.SendAgain || p.statusOf(d, stored) != wire.RequestReleased {
		return d, nil
	}
	body, companions := *stored, p.companionsOf(d.Project, stored)
	result, err := p.executeApproved(ctx, d, &body)
	body.Status, body.Result = wire.RequestDone, result
	if err != nil {
		var apiErr *wire.Error
		if !errors.As(err, &apiErr) {
			return nil, err
		}
		switch info, _ := wire.Lookup(apiErr.Key); {
		case apiErr.Key == wire.KeyOutdatedCopy || core.IsReevaluate(err):
			body.Status, body.Answer = wire.RequestStale, "The resource has changed since approval was requested"
		case info.Family == wire.FamilyRetry || info.Family == wire.FamilyUnknown:
			return nil, err
		default:
			reason := []rune(cmp.Or(apiErr.Details, apiErr.Message))
			body.Status, body.Answer = wire.RequestFailed, string(reason[:min(len(reason), reasonCharsMax)])
		}
	}
	own := core.SystemCall(d.Project)
	updated, err := p.putRequest(ctx, &own, d, &body)
	if now := p.core.Catalog.View().Document(d.Ordinal); core.IsWriteConflict(err) && now != nil {
		return now, nil
	}
	if err == nil {
		p.notifyRequester(ctx, &own, updated, &body)
		p.resubmit(ctx, d.Project, &body, companions)
	}
	return updated, err
}

// executeApproved runs the call with the requester's current permissions. Exports run as the approver.
func (p *Service) executeApproved(ctx context.Context, d *catalog.Document, body *approvalRequest) (result string, err error) {
	c := core.SystemCall(d.Project)
	whole, err := p.withWholeCall(&c, d, body)
	if err != nil {
		return "", err
	}
	c.Key = cmp.Or(whole.Call.Key, d.ID)
	if file := body.Call.File; file != nil {
		core.CallerState(&c.Caller).Actor = body.Decider
		export, err := p.exports.CreateExport(ctx, c, file)
		if err != nil {
			return "", err
		}
		body.Kept = export.KeptID
		return export.ID, nil
	}
	return p.replayAsRequester(ctx, &c, whole)
}

// replayAsRequester switches c to the requester and replays the call, which has no effect unless it
// matches the approved change.
func (p *Service) replayAsRequester(ctx context.Context, c *core.Call, body *approvalRequest) (result string, err error) {
	repeat := p.repeater.Load()
	if repeat == nil {
		return "", core.Fail(c, wire.KeyUnavailable, "No server is available to apply the change")
	}
	var there bool
	if v := p.core.Catalog.View(); body.Requester&catalog.ActorStaff == 0 {
		c.Caller, there = p.ActsAs(c.Caller.Project, v.Key(body.Requester).ID)
	} else {
		c.Caller.Staff, core.CallerState(&c.Caller).Actor = p.roleIn(c.Caller.Project, v.Document(body.Person)), body.Requester
		there = c.Caller.Staff != 0
	}
	if !there {
		return "", core.Fail(c, wire.KeyForbidden, requesterGoneMessage)
	}
	core.CallerState(&c.Caller).Approval = &core.Approval{Change: &body.Need}
	return (*repeat)(ctx, *c, &body.Call.Repeat)
}

// MatchApprovedUpload reports whether the call uploads an approved file. If so, it sets the request ID as
// idempotency key, so the file creates one job.
func (p *Service) MatchApprovedUpload(c *core.Call, n *core.PendingChange) (released bool) {
	now := p.core.ExpiryTime(p.core.Catalog.View())
	p.eachRequest(c.Caller.Project, func(d *catalog.Document, body *approvalRequest) {
		if body.SendAgain && body.Requester == p.core.Actor(c) && (body.Status == wire.RequestReleased || body.Status == wire.RequestDone) &&
			now < body.DecidedAt+approvalTTL.Milliseconds() && vouchers.SamePendingChange(&body.Need, n) {
			released, c.Key, core.CallerState(&c.Caller).Approval = true, d.ID, &core.Approval{Matched: true, Request: d.Ordinal}
		}
	})
	return released
}

// JobBegun completes the request for a re-uploaded file. On failure the request expires; its key
// still prevents a second job.
func (p *Service) JobBegun(ctx context.Context, c *core.Call, job string) {
	r := core.CallerState(&c.Caller).Approval
	if r == nil {
		return
	}
	d := p.core.Catalog.View().Document(r.Request)
	if stored, ok := p.requests.Of(d); ok && stored.Status == wire.RequestReleased {
		body := *stored
		body.Status, body.Result = wire.RequestDone, job
		if _, err := p.putRequest(ctx, c, d, &body); err != nil && !core.IsWriteConflict(err) {
			p.core.Log.Warn("failed to mark an approved request as done", "request", d.ID, "error", err)
		}
	}
}

// runRequests applies outstanding approvals and prunes requests.
func (e *Service) runRequests(ctx context.Context) {
	t := time.NewTicker(approvalPollInterval)
	defer t.Stop()
	for {
		for _, p := range e.core.Catalog.View().Projects() {
			var failed []error
			e.eachRequest(p.Ordinal, func(d *catalog.Document, _ *approvalRequest) {
				_, err := e.applyApproved(ctx, d)
				failed = append(failed, err)
			})
			if err := errors.Join(append(failed, e.pruneRequests(ctx, p.Ordinal, 0))...); err != nil && ctx.Err() == nil {
				e.core.WarnThrottled("requests", "failed to apply an approved request; retrying", "error", err)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// pruneRequests persists effective statuses and deletes old closed requests, freeing the given
// number of slots.
func (p *Service) pruneRequests(ctx context.Context, project uint32, headroom int) error {
	var failed []error
	c, v := core.SystemCall(project), p.core.Catalog.View()
	excess := v.CountDocuments(project, requestKind.Kind) + headroom - requestsMax
	p.eachRequest(project, func(d *catalog.Document, stored *approvalRequest) {
		body := *stored
		if body.Status = p.statusOf(d, stored); body.Status != stored.Status {
			body.Answer = decisionMessage(stored, body.Status)
			if _, err := p.putRequest(ctx, &c, d, &body); !core.IsWriteConflict(err) {
				failed = append(failed, err)
			}
		} else if d.Key == "" && (excess > 0 || p.core.ExpiryTime(v) >= d.Updated+requestRetention.Milliseconds()) {
			excess--
			if err := p.core.DeleteDocument(ctx, &c, requestKind, d.ID); !core.IsKey(err, wire.KeyNotFound) {
				failed = append(failed, err)
			}
		}
	})
	return cmp.Or(failed...)
}

// patchApprovals adds approval settings to body. Tightening them requires two approvers.
func (p *Service) patchApprovals(c *core.Call, input wire.Opt[wire.ReleasesUpdate], body *catalog.UpdateProject) error {
	previous := domain.ProjectOf(c, p.core.Catalog.View()).Releases
	now, req := previous, &input.Value
	if input.Null {
		now = catalog.Releases{}
	}
	if req.Campaigns.Set {
		now.Campaigns = req.Campaigns.Value
	}
	stricter := []bool{now.Campaigns && !previous.Campaigns}
	for _, b := range [...]struct {
		name string
		said wire.Opt[int64]
		from *int64
	}{{"budget_above", req.BudgetAbove, &now.BudgetFrom}, {"card_above", req.CardAbove, &now.CardFrom}, {"codes_above", req.CodesAbove, &now.CodesFrom}} {
		switch above, ok := b.said.Get(); {
		case ok && (above < 0 || above > money.AmountMax):
			return core.Field(c, wire.KeyInvalidPayload, "releases."+b.name, "must be 0 or more, or null to require no approval")
		case ok:
			stricter, *b.from = append(stricter, *b.from == 0 || above+1 < *b.from), above+1
		case b.said.Null:
			*b.from = 0
		}
	}
	if slices.Contains(stricter, true) && p.Deciders(c.Caller.Project) < 2 {
		return core.Field(c, wire.KeyInvalidPayload, "releases", "needs two owners or admins who can sign in")
	}
	if now != previous { // clients echo the setting
		body.Releases = catalog.Set(now)
	}
	return nil
}
