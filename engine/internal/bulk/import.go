package bulk

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/messages"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ImportRequest describes a file and how to import it.
type ImportRequest struct {
	Campaign string // name or ID; if empty, each row's campaign, if any
	// Create is an alternative to Campaign. It is created unless one with that name exists.
	Create *wire.CampaignCreate
	Format ImportFormat
	DryRun bool // only return a report
	// ByJob reports a rejected file as an immediately failed job, for clients that expect a job for
	// every upload.
	ByJob bool
	// Kind is an ImportRows kind, or empty for codes. If set, only Format, DryRun, Answers and Map
	// apply.
	Kind string
	// Name is the file name stored with a code import job.
	Name string
	wire.ImportHints
}

// Import durably spools a file of codes and starts a job. If campaign is empty, codes join their
// row's campaign or are standalone.
func (e *Bulk) Import(ctx context.Context, c core.Call, campaign string, format ImportFormat, body io.Reader) (*wire.Accepted, error) {
	accepted, _, err := e.ImportFile(ctx, c, &ImportRequest{Campaign: campaign, Format: format}, body)
	return accepted, err
}

// ImportFile is Import with options. It validates the whole file before starting a job. Only dry
// runs return a report.
func (e *Bulk) ImportFile(ctx context.Context, c core.Call, req *ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error) {
	switch {
	case req.Kind == "":
		return e.importCodes(ctx, c, req, body)
	case req.DryRun:
		report, err := e.tryRows(ctx, c, req, body)
		return nil, report, err
	}
	accepted, err := e.importRows(ctx, c, req, body)
	return accepted, nil, err
}

func (e *Bulk) importCodes(ctx context.Context, c core.Call, req *ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error) {
	if err := e.offers.MayEdit(ctx, &c); err != nil {
		return nil, nil, err
	}
	if err := e.core.MayChange(&c); err != nil {
		return nil, nil, err
	}
	put := &catalog.PutJob{Project: c.Caller.Project, NewJob: catalog.NewJob{Kind: wire.AsyncVoucherImport}}
	if !req.DryRun {
		if err := e.offers.MayGiveBy(&c, put); err != nil {
			return nil, nil, err
		}
	}
	var found *catalog.Campaign
	var err error
	switch {
	case req.Campaign != "":
		put.Kind = wire.AsyncCampaignImport
		if found, err = e.offers.CampaignForJob(ctx, &c, req.Campaign, put.Kind); err == nil {
			put.Campaign = found.Ordinal
		}
	case req.Create != nil:
		found, err = e.campaignToBe(ctx, &c, req.Create)
	}
	if err != nil {
		return nil, nil, err
	}
	limit := int64(coupon.UploadBytesMax)
	if req.Format == FormatJSON {
		limit = jobs.JSONBytesMax
	}
	name, digest, size, err := e.Jobs.Runner.Spool(ctx, body, limit)
	if err != nil {
		return nil, nil, spoolError(&c, err, req.Format, limit)
	}
	put.Spool, put.Digest = name, digest
	asked := e.asked(ctx, &c, req, found)
	products := e.resolveProducts(&c, &asked.Reading.ImportHints)
	studied, err := e.Jobs.Runner.Study(ctx, name, asked)
	if err != nil {
		e.Jobs.Runner.Discard(name)
		return nil, nil, studyError(&c, err)
	}
	products.tell(studied.Report)
	studied.Params.File.Name = strings.ToValidUTF8(req.Name[:min(len(req.Name), wire.IDBytesMax)], "")
	e.stopAtQuestions(&c, studied.Report)
	i := &fileImport{req: req, found: found, put: put, Studied: studied, size: size, collections: e.planCollections(&c, studied), segments: e.planSegments(&c, studied)}
	if err := e.roomForFile(ctx, &c, i); err != nil {
		e.Jobs.Runner.Discard(name)
		return nil, nil, core.AsWire(&c, err)
	}
	if req.DryRun {
		e.Jobs.Runner.Discard(name)
		e.settleCampaigns(&c, i)
		if err := e.checkImportFormat(ctx, c, i); err != nil {
			return nil, nil, err
		}
		e.noteConditions(&c, studied.Report)
		return nil, studied.Report, nil
	}
	accepted, err := e.importStudied(ctx, &c, i)
	return accepted, nil, err
}

// fileImport is an import whose file has been analyzed.
type fileImport struct {
	req   *ImportRequest
	found *catalog.Campaign // target campaign; nil if chosen per row
	put   *catalog.PutJob
	size  int64
	*jobs.Studied
	plan        *campaignPlan
	collections []offers.ProductCategory // to be created
	segments    []wire.SegmentCreate
}

func studyError(c *core.Call, err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, jobs.ErrTooManyRows):
		return core.Fail(c, wire.KeyPayloadTooLarge, err.Error())
	}
	return core.AsWire(c, err)
}

func (e *Bulk) campaignsOf(c *core.Call, i *fileImport) *campaignPlan {
	r := i.Report
	switch {
	case i.found != nil && i.found.Ordinal != 0:
		return &campaignPlan{shown: []wire.ImportCampaign{{Name: i.found.Name, ID: i.found.ID, Codes: r.Codes}}, notes: e.closedNote(i.found)}
	case i.req.Create != nil:
		return e.planCampaigns(c, []*jobs.CampaignFound{{Name: i.req.Create.Name, Codes: r.Codes, Alike: *i.req.Create}}, false)
	}
	exported := slices.ContainsFunc(r.Columns, func(column wire.ImportColumn) bool { return column.Field == "campaign_terms" })
	return e.planCampaigns(c, i.Campaigns, exported)
}

// settleCampaigns plans the campaigns and adds them to the report.
func (e *Bulk) settleCampaigns(c *core.Call, i *fileImport) {
	r := i.Report
	i.plan = e.campaignsOf(c, i)
	if i.req.Create != nil {
		i.Params.Into = i.req.Create.Name
	}
	r.Campaigns, r.Notes, r.Refused = i.plan.shown, append(r.Notes, i.plan.notes...), append(r.Refused, i.plan.refused...)
}

func (e *Bulk) importStudied(ctx context.Context, c *core.Call, i *fileImport) (*wire.Accepted, error) {
	put, report := i.put, *i.Report
	discard := func(err error) (*wire.Accepted, error) {
		e.Jobs.Runner.Discard(put.Spool)
		return nil, err
	}
	said, err := e.saidByFile(c, i.Params.Format, put.Spool, importSaid{Campaign: put.Campaign, Format: i.Params.Format, Digest: put.Digest, Size: i.size, Read: i.req.ImportHints})
	if err != nil {
		return discard(err)
	}
	var into *catalog.Campaign
	if put.Campaign != 0 {
		into = i.found
	}
	var reply catalog.Reply
	for range core.EditAttemptsMax {
		*i.Report = report
		e.settleCampaigns(c, i)
		refusal := e.mayImport(c, i)
		if refusal == nil {
			if refusal, err = e.fillJob(ctx, c, i); err != nil {
				return discard(err)
			}
		}
		if reply, err = e.putJob(ctx, c, refusal, said, into, put); len(put.Campaigns) == 0 || !core.IsKey(err, wire.KeyDuplicateFound) {
			break // retry only if a campaign was created concurrently
		}
	}
	e.discardUnused(put.Spool, &reply, err)
	if err != nil {
		return nil, err
	}
	e.Jobs.wake()
	if err := e.makeEarningRules(ctx, c, i, reply.Job); err != nil {
		return nil, err
	}
	accepted := &wire.Accepted{AsyncActionID: reply.ID, Replayed: reply.Replayed}
	if !reply.Replayed && len(i.Report.Refused) == 0 {
		i.Report.Notes = append(i.Report.Notes, e.remember(ctx, c, i.Learned)...)
	}
	tell(accepted, i.Report)
	if made := e.madeBy(reply.Job); len(made) > 0 {
		accepted.Campaigns = &made
	}
	return accepted, nil
}

// fillJob sets the job's parameters and new campaigns. The first result is non-nil if the file is
// rejected.
func (e *Bulk) fillJob(ctx context.Context, c *core.Call, i *fileImport) (refusal, err error) {
	i.put.Campaigns, i.Params.Refused = nil, ""
	switch text := strings.Join(i.Report.Refused, ". ") + ". Nothing was imported"; {
	case len(i.Report.Refused) == 0:
		if err := e.makeSets(ctx, c, i); err != nil {
			return nil, err
		}
		if err := e.makeRules(ctx, c, i.plan); err != nil {
			return nil, err
		}
		if i.req.Create != nil && len(i.plan.create) == 1 {
			if err := e.offers.RuleOfNew(ctx, c, i.req.Create, &i.plan.create[0]); err != nil {
				return nil, err
			}
		}
		i.put.Campaigns = i.plan.create
	case i.req.ByJob:
		i.Params.Refuse(text)
	case i.NoRoom:
		refusal = core.Fail(c, wire.KeyCapacity, text)
	default:
		refusal = core.Fail(c, wire.KeyInvalidPayload, text)
	}
	if refusal == nil {
		if err := e.withQuestions(ctx, c, &i.Params, i.Report.Questions); err != nil {
			return nil, err
		}
	}
	i.put.Params, err = i.Params.Encode()
	if err != nil {
		err = core.AsWire(c, err)
	}
	return refusal, err
}

func (e *Bulk) madeBy(job uint32) (made []wire.CampaignMade) {
	v := e.core.Catalog.View()
	if j := v.Job(job); j != nil {
		for _, ordinal := range j.Made {
			if campaign := v.Campaign(ordinal); campaign != nil {
				made = append(made, wire.CampaignMade{ID: campaign.ID, Name: campaign.Name})
			}
		}
	}
	return made
}

// asked combines req with campaign and project defaults.
func (e *Bulk) asked(ctx context.Context, c *core.Call, req *ImportRequest, campaign *catalog.Campaign) *jobs.Asked {
	p := offers.ProjectOf(c, e.core.Catalog.View())
	how := wire.ImportReading{ImportHints: req.ImportHints, Currency: p.Currency, Legacy: e.core.IsLegacy(p)}
	if campaign == nil {
		how.Zone = e.offers.ZoneOf(p, &catalog.Campaign{}).String()
	} else {
		how.Zone = e.offers.ZoneOf(p, campaign).String()
		v := &campaign.Voucher
		how.Type = v.Type
		if v.Currency != "" {
			how.Currency = v.Currency
		}
		if how.Quantity = wire.Some(v.Quantity); v.Quantity == catalog.Unlimited {
			how.Quantity = wire.Cleared[int64]()
		}
		if d, _, err := promo.DecodeDiscount(v.Discount); err == nil && len(v.Discount) > 0 {
			how.Discount = d.Kind.String()
		}
	}
	q := &jobs.Asked{Format: req.Format, Reading: how, Named: campaign == nil, Now: wire.Time(e.core.Clock.UnixMilli()), Memory: e.memory(c), Cased: p.CaseSensitive}
	q.Corrected = e.correctedBefore(p)
	q.Exists = func(code string) bool {
		_, err := offers.RulesOf(p).ParseNew(code)
		return err == nil && e.exists(p, code)
	}
	q.LimitsEach = func(row *wire.VoucherImport) bool {
		of := e.campaignFor(p, campaign, row)
		return row.Redemption.PerCustomer.Or(0) > 0 || !row.Redemption.PerCustomer.Set && of != nil && of.Voucher.PerCustomer > 0
	}
	check := func() jobs.RowCheck { return e.rowCheck(ctx, c, p, campaign) }
	if req.DryRun {
		q.Check = check
	} else {
		q.Sums = check
	}
	return q
}

// rowCheck returns a read-only row validator. It tracks duplicates, so use one per pass.
func (e *Bulk) rowCheck(ctx context.Context, c *core.Call, p *catalog.Project, campaign *catalog.Campaign) jobs.RowCheck {
	before, said := make(map[coupon.Hash]struct{}), make(map[coupon.Hash]standing)
	return func(row *wire.VoucherImport) (*wire.Error, []wire.ImportDifference) {
		code, err := offers.RulesOf(p).ParseNew(row.Code)
		if err != nil {
			return core.Fail(c, wire.KeyInvalidCode, err.Error()), nil
		}
		if e.offers.IsID(code.Folded) {
			return core.AsWire(c, offers.TakenByID(c)), nil
		}
		of := e.campaignFor(p, campaign, row)
		says, err := e.checkRow(c, p, of, row)
		if err == nil && row.PIN != "" {
			err = e.core.CheckWrite(c, shard.PINVersion)
		}
		r := e.offers.ResolveText(p, row.Code, nil)
		var l shard.Look
		r.Look(&l)
		isThere := l.View.Found && !l.View.Deleted
		var differs []wire.ImportDifference
		if isThere {
			id := e.offers.VoucherID(l.View.Slot, l.View.Ordinal)
			differs = append(says.differences(e.standingOfCode(p, &l.View), e.wordsOf(p, of), id), e.otherConditions(ctx, c, p, row, &l.View, id)...)
		}
		if err != nil {
			return core.AsWire(c, err), differs
		}
		if isThere {
			return core.Fail(c, wire.KeyDuplicateFound, messages.CodeExists), differs
		}
		if err := e.thereAsWritten(c, p, row); err != nil {
			return core.AsWire(c, err), nil
		}
		if _, twice := before[r.Query.Hash]; twice {
			if first, kept := said[r.Query.Hash]; kept {
				differs = says.differences(first, e.wordsOf(p, of), "")
			}
			return core.Fail(c, wire.KeyDuplicateFound, "The code appears twice in the file"), differs
		}
		if len(before) < duplicatesMax {
			before[r.Query.Hash] = struct{}{}
		}
		if len(said) < standingsMax {
			said[r.Query.Hash] = says.in(of)
		}
		return nil, nil
	}
}

// campaignFor returns the import's campaign, else the row's, else nil.
func (e *Bulk) campaignFor(p *catalog.Project, campaign *catalog.Campaign, row *wire.VoucherImport) *catalog.Campaign {
	if campaign == nil && row.Campaign != "" {
		return e.campaignOfRow(p, row)
	}
	return campaign
}

func (e *Bulk) exists(p *catalog.Project, code string) bool {
	r := e.offers.ResolveText(p, strings.TrimSpace(wire.FromSheet(code)), nil)
	var l shard.Look
	r.Look(&l)
	return l.View.Found && !l.View.Deleted
}

// thereAsWritten rejects a code that an earlier version imported without normalization, to avoid
// duplicating a card's balance.
func (e *Bulk) thereAsWritten(c *core.Call, p *catalog.Project, row *wire.VoucherImport) error {
	if row.Written == "" {
		return nil
	}
	r, typed := e.offers.ResolveText(p, row.Written, nil), e.offers.ResolveText(p, row.Code, nil)
	var l shard.Look
	if r.Look(&l); l.View.Found && !l.View.Deleted && r.Query.Hash != typed.Query.Hash {
		return core.Fail(c, wire.KeyDuplicateFound, messages.CodeExists)
	}
	return nil
}

// duplicatesMax bounds dry run memory. Later rows are compared only with this many initial ones.
const duplicatesMax = 1_000_000
