package automation

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"golang.org/x/text/language"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// automations is a project's stored automation settings.
type automations struct {
	Consent  string `json:"consent,omitempty"`
	PerHour  int64  `json:"messages_an_hour"`
	Hour     int64  `json:"hour"`
	Language string `json:"language"`
	// Kinds holds the enabled automations by name.
	Kinds map[string]wire.Automation `json:"kinds"`
}

var automationsKind = core.DocumentKind{Kind: catalog.DocumentAutomations, Name: "automations", Op: core.OpAutomations, Invalid: wire.KeyInvalidPayload}

const (
	automationsKey = "automations"
	// messagesPerHourMax is about thirty messages a second, at two disk writes each.
	messagesPerHourMax = 100_000
	// daysMax is ten years.
	daysMax = 3650
)

// newAutomations returns the defaults: nothing enabled, and a rate limit that contains mistakes.
func newAutomations() *automations {
	return &automations{PerHour: 1000, Hour: 9, Language: mails.English, Kinds: map[string]wire.Automation{}}
}

// loadAutomations returns a project's settings, or the defaults if they are missing or from a newer
// version.
func (s *Service) loadAutomations(project uint32) *automations {
	d, _ := s.core.Catalog.View().DocumentByRef(project, catalog.DocumentAutomations, automationsKey)
	if a, ok := s.automations.Of(d); ok {
		return a
	}
	return newAutomations()
}

// kind describes the settings of one automation type.
type kind struct {
	name       string
	issuesCode bool
	// minDays is -1 if days does not apply.
	minDays   int64
	requested *wire.Opt[wire.AutomationPut]
	shown     **wire.Automation
}

func kindsOf(req *wire.AutomationsUpdate, out *wire.Automations) []kind {
	return []kind{
		{wire.AutomationBirthday, true, -1, &req.Birthday, &out.Birthday},
		{wire.AutomationAfterOrder, true, 0, &req.AfterOrder, &out.AfterOrder},
		{wire.AutomationAbsence, true, 1, &req.Absence, &out.Absence},
		{wire.AutomationBalanceEnds, false, 1, &req.BalanceEnds, &out.BalanceEnds},
		{wire.AutomationPointsEnd, false, 1, &req.PointsEnd, &out.PointsEnd},
		{wire.AutomationCodeEnds, false, 1, &req.CodeEnds, &out.CodeEnds},
		{wire.AutomationBudget, false, -1, &req.Budget, &out.Budget},
	}
}

// Automations returns the project's automation settings.
func (s *Service) Automations(ctx context.Context, c core.Call) (*wire.Automations, error) {
	if err := s.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	if err := core.StillAllowed(&c, s.core.Catalog.View()); err != nil {
		return nil, err
	}
	a := s.loadAutomations(c.Caller.Project)
	var failed failures
	if _, err := s.project(c.Caller.Project).state(failuresKey, &failed); err != nil {
		return nil, core.AsWire(&c, err)
	}
	out := &wire.Automations{Consent: wire.Nullable(a.Consent), MessagesAnHour: a.PerHour, Hour: a.Hour, Language: a.Language, Object: "automations"}
	for _, k := range kindsOf(new(wire.AutomationsUpdate), out) {
		if on, ok := a.Kinds[k.name]; ok {
			if last := failed[k.name]; last.At >= on.Since {
				on.Error, on.ErrorAt = last.Error, last.At
			}
			*k.shown = &on
		}
	}
	return out, nil
}

// UpdateAutomations updates the settings. Newly enabled automations are not retroactive.
func (s *Service) UpdateAutomations(ctx context.Context, c core.Call, req *wire.AutomationsUpdate) (*wire.Automations, error) {
	p := s.project(c.Caller.Project)
	_, err := s.domain.UpsertDocument(ctx, &c, automationsKind, domain.Upsert{Key: automationsKey, Request: req, Edit: func(body []byte) ([]byte, error) {
		a := newAutomations()
		if err := domain.ReadContent(body, a); err != nil {
			return nil, err
		}
		started, err := p.editAutomations(ctx, &c, a, req)
		if err == nil {
			err = p.prepare(ctx, started)
		}
		if err != nil {
			return nil, err
		}
		return json.Marshal(a)
	}})
	if err != nil {
		return nil, err
	}
	return s.Automations(ctx, c)
}

// editAutomations applies req to a and returns the newly enabled kinds.
func (p *project) editAutomations(ctx context.Context, c *core.Call, a *automations, req *wire.AutomationsUpdate) (started []string, err error) {
	a.Consent, a.Language = cmp.Or(req.Consent, a.Consent), cmp.Or(req.Language, a.Language)
	a.PerHour, a.Hour = req.MessagesAnHour.Or(a.PerHour), req.Hour.Or(a.Hour)
	if a.PerHour < 1 || a.PerHour > messagesPerHourMax {
		return nil, core.Field(c, wire.KeyInvalidPayload, "messages_an_hour", fmt.Sprintf("must be from 1 to %d", messagesPerHourMax))
	}
	if a.Hour < 0 || a.Hour > 23 {
		return nil, core.Field(c, wire.KeyInvalidPayload, "hour", "must be from 0 to 23")
	}
	if _, err := language.Parse(a.Language); err != nil {
		return nil, core.Field(c, wire.KeyInvalidPayload, "language", "must be a language tag such as de or pt-BR")
	}
	needsConsent := req.Consent != ""
	for _, k := range kindsOf(req, new(wire.Automations)) {
		input, ok := k.requested.Get()
		if k.requested.Null {
			delete(a.Kinds, k.name)
		}
		if !ok {
			continue
		}
		on, err := p.checkKind(c, &k, &input)
		if err != nil {
			return nil, err
		}
		previous, wasOn := a.Kinds[k.name]
		if on.Since = previous.Since; !wasOn {
			on.Since, started = wire.Time(p.now()), append(started, k.name)
		}
		a.Kinds[k.name], needsConsent = on, needsConsent || k.name != wire.AutomationBudget
	}
	if needsConsent {
		err = p.checkConsent(ctx, c, a.Consent)
	}
	return started, err
}

func (p *project) checkKind(c *core.Call, k *kind, input *wire.AutomationPut) (wire.Automation, error) {
	on := wire.Automation{Days: input.Days, Channel: cmp.Or(input.Channel, wire.ChannelMail)}
	bad := func(field, reason string) (wire.Automation, error) {
		return on, core.Field(c, wire.KeyInvalidPayload, k.name+"."+field, reason)
	}
	switch {
	case k.minDays < 0 && input.Days != 0:
		return bad("days", "does not apply to this automation")
	case input.Days < k.minDays || input.Days > daysMax:
		return bad("days", fmt.Sprintf("must be from %d to %d", k.minDays, daysMax))
	case on.Channel == wire.ChannelMail && !p.orderState.SendsMail():
		return bad("channel", "is mail, but no mail server is configured: set --mail-server, or use event")
	case !k.issuesCode && input.Campaign != "":
		return bad("campaign", "does not apply to an automation that issues no code")
	case !k.issuesCode:
		return on, nil
	case input.Campaign == "":
		return bad("campaign", "is required: the campaign to issue codes from")
	}
	m, ok := p.core.Catalog.View().CampaignByRef(p.ordinal, input.Campaign)
	switch {
	case !ok:
		return on, core.MissingRef(c, "campaign", input.Campaign, k.name+".campaign")
	case offerterms.IsPromotion(m):
		return bad("campaign", "is a promotion, which has no codes")
	}
	on.Campaign = m.ID
	return on, vouchers.AuthorizeCardIssue(c, domain.IsCardCampaign(m))
}

// checkConsent requires an existing consent, so that customers can subscribe and unsubscribe.
func (p *project) checkConsent(ctx context.Context, c *core.Call, name string) error {
	known, err := p.customers.Consents(ctx, p.call)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(known.Consents.Data, func(consent wire.Consent) bool { return consent.ID == name }) {
		return core.Field(c, wire.KeyInvalidPayload, "consent", "must specify the consent that customers use to subscribe and unsubscribe: a boolean in the customer metadata schema")
	}
	return nil
}

// prepare makes newly enabled automations skip everything up to now.
func (p *project) prepare(ctx context.Context, started []string) error {
	if err := p.core.Barrier(ctx, &p.call); err != nil {
		return err
	}
	if err := p.ensureCursors(ctx, p.ordinal, mailsCursor); err != nil {
		return err
	}
	if slices.Contains(started, wire.AutomationAfterOrder) {
		old, _ := p.core.Catalog.View().DocumentByRef(p.ordinal, catalog.DocumentDueState, paidCursor)
		if err := p.core.PutSystemDocument(ctx, p.ordinal, catalog.DocumentDueState, paidCursor, old, follower.JournalEnd(p.core)); err != nil && !core.IsWriteConflict(err) {
			return err
		}
	}
	if !slices.Contains(started, wire.AutomationBudget) {
		return nil
	}
	return p.eachBudget(ctx, func(name string, _ *catalog.Campaign, _ *wire.LimitUsage) error {
		return p.recordAction(ctx, name, nil)
	})
}

// state decodes a state document. It returns nil if there is none.
func (p *project) state(key string, into any) (*catalog.Document, error) {
	d, ok := p.core.Catalog.View().DocumentByRef(p.ordinal, catalog.DocumentDueState, key)
	if !ok {
		return nil, nil
	}
	return d, json.Unmarshal(d.Body, into)
}
