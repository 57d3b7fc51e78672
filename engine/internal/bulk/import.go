package bulk

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ImportRequest describes a file of codes and how to import it.
type ImportRequest struct {
	Campaign string // name or ID; if empty, each row's campaign, if any
	// Create is an alternative to Campaign. It is created unless one with that name exists.
	Create *wire.CampaignCreate
	Format string // jobs.FormatCSV or jobs.FormatJSON
	DryRun bool   // only return a report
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

// Import durably stores a file of codes with its digest and starts an import job that survives
// crashes. If campaign is "", each code joins the campaign named in its row, or is standalone.
func (b *Bulk) Import(ctx context.Context, c core.Call, campaign string, format string, body io.Reader) (*wire.Accepted, error) {
	accepted, _, err := b.ImportFile(ctx, c, &ImportRequest{Campaign: campaign, Format: format}, body)
	return accepted, err
}

// ImportFile is Import with options. It reads the whole file first and rejects one that would be
// misread. A dry run returns the report.
func (b *Bulk) ImportFile(ctx context.Context, c core.Call, req *ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error) {
	switch {
	case req.Kind == "":
		return b.importCodes(ctx, c, req, body)
	case req.DryRun:
		report, err := b.dryRunRows(ctx, c, req, body)
		return nil, report, err
	}
	accepted, err := b.importRows(ctx, c, req, body)
	return accepted, nil, err
}

func (b *Bulk) importCodes(ctx context.Context, c core.Call, req *ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error) {
	if err := b.domain.MayEdit(ctx, &c); err != nil {
		return nil, nil, err
	}
	if err := b.core.CheckWritable(&c); err != nil {
		return nil, nil, err
	}
	if err := checkKeepOptions(c, req); err != nil {
		return nil, nil, err
	}
	put := &catalog.PutJob{Project: c.Caller.Project, NewJob: catalog.NewJob{Kind: wire.AsyncVoucherImport}}
	if !req.DryRun {
		if err := b.campaigns.AuthorizeCatalogGrant(&c, put); err != nil {
			return nil, nil, err
		}
	}
	var found *catalog.Campaign
	var err error
	switch {
	case req.Campaign != "":
		put.Kind = wire.AsyncCampaignImport
		if found, err = b.vouchers.CampaignForJob(ctx, &c, req.Campaign, put.Kind); err == nil {
			put.Campaign = found.Ordinal
		}
	case req.Create != nil:
		found, err = b.targetCampaign(ctx, &c, req.Create)
	}
	if err != nil {
		return nil, nil, err
	}
	limit := int64(coupon.UploadBytesMax)
	if req.Format == jobs.FormatJSON {
		limit = jobs.JSONBytesMax
	}
	name, digest, size, err := b.Jobs.Runner.Spool(ctx, body, limit)
	if err != nil {
		return nil, nil, spoolError(&c, err, req.Format, limit)
	}
	put.Spool, put.Digest = name, digest
	request := b.analysisRequest(ctx, &c, req, found)
	products, err := b.resolveProducts(ctx, &c, &request.Reading.ImportHints)
	if err != nil {
		b.Jobs.Runner.Discard(name)
		return nil, nil, err
	}
	analysis, err := b.Jobs.Runner.Study(ctx, name, request)
	if err != nil {
		b.Jobs.Runner.Discard(name)
		return nil, nil, analysisError(&c, err)
	}
	products.addToReport(analysis.Report)
	analysis.Params.File.Name = strings.ToValidUTF8(req.Name[:min(len(req.Name), wire.IDBytesMax)], "")
	stopAtQuestions(analysis.Report)
	collections, err := b.planCollections(ctx, &c, analysis)
	if err != nil {
		b.Jobs.Runner.Discard(name)
		return nil, nil, err
	}
	i := &fileImport{req: req, found: found, put: put, Studied: analysis, size: size, collections: collections, segments: b.planSegments(&c, analysis)}
	if err := cmp.Or(b.authorizeImport(ctx, &c, i), b.checkFileCapacity(ctx, &c, i)); err != nil {
		b.Jobs.Runner.Discard(name)
		return nil, nil, core.AsWire(&c, err)
	}
	if req.DryRun {
		b.Jobs.Runner.Discard(name)
		b.reportCampaigns(&c, i)
		if err := b.checkImportFormat(ctx, c, i); err != nil {
			return nil, nil, err
		}
		b.noteConditions(&c, analysis.Report)
		return nil, analysis.Report, nil
	}
	accepted, err := b.startImport(ctx, &c, i)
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
	collections []campaigns.ProductCategory // to be created
	segments    []wire.SegmentCreate
}

func analysisError(c *core.Call, err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, jobs.ErrTooManyRows):
		return core.Fail(c, wire.KeyPayloadTooLarge, err.Error())
	}
	return core.AsWire(c, err)
}

func (b *Bulk) campaignsOf(c *core.Call, i *fileImport) *campaignPlan {
	r := i.Report
	switch {
	case i.found != nil && i.found.Ordinal != 0:
		return &campaignPlan{shown: []wire.ImportCampaign{{Name: i.found.Name, ID: i.found.ID, Codes: r.Codes}}, notes: b.closedNote(i.found)}
	case i.req.Create != nil:
		return b.planCampaigns(c, []*jobs.CampaignFound{{Name: i.req.Create.Name, Codes: r.Codes, Alike: *i.req.Create}}, false)
	}
	exported := slices.ContainsFunc(r.Columns, func(column wire.ImportColumn) bool { return column.Field == "campaign_terms" })
	return b.planCampaigns(c, i.Campaigns, exported)
}

// reportCampaigns plans the campaigns and adds them to the report.
func (b *Bulk) reportCampaigns(c *core.Call, i *fileImport) {
	r := i.Report
	i.plan = b.campaignsOf(c, i)
	if i.req.Create != nil {
		i.Params.Into = i.req.Create.Name
	}
	r.Campaigns, r.Notes, r.Refused = i.plan.shown, append(r.Notes, i.plan.notes...), append(r.Refused, i.plan.rejected...)
	r.Notes = append(r.Notes, b.shippingNotes(c, i)...)
}

func (b *Bulk) startImport(ctx context.Context, c *core.Call, i *fileImport) (*wire.Accepted, error) {
	put, report := i.put, *i.Report
	discard := func(err error) (*wire.Accepted, error) {
		b.Jobs.Runner.Discard(put.Spool)
		return nil, err
	}
	input, err := b.fileFingerprint(c, i.Params.Format, put.Spool, importFingerprint{Campaign: put.Campaign, Format: i.Params.Format, Digest: put.Digest, Size: i.size, Read: i.req.ImportHints})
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
		b.reportCampaigns(c, i)
		rejection := b.checkImportApproval(c, i)
		if rejection == nil {
			if rejection, err = b.fillJob(ctx, c, i); err != nil {
				return discard(err)
			}
		}
		if reply, err = b.putJob(ctx, c, rejection, input, into, put); len(put.Campaigns) == 0 || !core.IsKey(err, wire.KeyDuplicateFound) {
			break // retry only if a campaign was created concurrently
		}
	}
	b.discardUnused(put.Spool, &reply, err)
	if err != nil {
		return nil, err
	}
	b.Jobs.wake()
	if err := cmp.Or(b.makeEarningRules(ctx, c, i, reply.Job), b.makeShippingPromotions(ctx, c, i, reply.ID)); err != nil {
		return nil, err
	}
	accepted := &wire.Accepted{AsyncActionID: reply.ID, Replayed: reply.Replayed}
	if !reply.Replayed && len(i.Report.Refused) == 0 {
		i.Report.Notes = append(i.Report.Notes, b.saveAnswers(ctx, c, i.Learned)...)
	}
	copyReport(accepted, i.Report)
	if created := b.createdCampaigns(reply.Job); len(created) > 0 {
		accepted.Campaigns = &created
	}
	return accepted, nil
}

// fillJob sets the job's parameters and new campaigns. The first result is non-nil if the file is
// rejected.
func (b *Bulk) fillJob(ctx context.Context, c *core.Call, i *fileImport) (rejection, err error) {
	i.put.Campaigns, i.Params.Refused = nil, ""
	switch text := strings.Join(i.Report.Refused, ". ") + ". Nothing was imported"; {
	case len(i.Report.Refused) == 0:
		if err := b.createSets(ctx, c, i); err != nil {
			return nil, err
		}
		if err := b.ensureRules(ctx, c, i.plan); err != nil {
			return nil, err
		}
		if i.req.Create != nil && len(i.plan.create) == 1 {
			if err := b.campaigns.ResolveCampaignRule(ctx, c, i.req.Create, &i.plan.create[0]); err != nil {
				return nil, err
			}
		}
		i.put.Campaigns = i.plan.create
	case i.req.ByJob:
		i.Params.Refuse(text)
	case i.NoRoom:
		rejection = core.Fail(c, wire.KeyCapacity, text)
	default:
		rejection = core.Fail(c, wire.KeyInvalidPayload, text)
	}
	if rejection == nil {
		storeQuestions(&i.Params, i.Report.Questions)
	}
	i.put.Params, err = i.Params.Encode()
	if err != nil {
		err = core.AsWire(c, err)
	}
	return rejection, err
}

func (b *Bulk) createdCampaigns(job uint32) (created []wire.CampaignMade) {
	v := b.core.Catalog.View()
	if j := v.Job(job); j != nil {
		for _, ordinal := range j.Made {
			if campaign := v.Campaign(ordinal); campaign != nil {
				created = append(created, wire.CampaignMade{ID: campaign.ID, Name: campaign.Name})
			}
		}
	}
	return created
}

// analysisRequest combines req with campaign and project defaults.
func (b *Bulk) analysisRequest(ctx context.Context, c *core.Call, req *ImportRequest, campaign *catalog.Campaign) *jobs.Asked {
	p := domain.ProjectOf(c, b.core.Catalog.View())
	opts := wire.ImportReading{ImportHints: req.ImportHints, Currency: p.Currency}
	if campaign == nil {
		opts.Zone = b.domain.ZoneOf(p, &catalog.Campaign{}).String()
	} else {
		opts.Zone = b.domain.ZoneOf(p, campaign).String()
		v := &campaign.Voucher
		opts.Type = v.Type
		if v.Currency != "" {
			opts.Currency = v.Currency
		}
		if opts.Quantity = wire.Some(v.Quantity); v.Quantity == catalog.Unlimited {
			opts.Quantity = wire.Cleared[int64]()
		}
		if d, _, err := discount.DecodeDiscount(v.Discount); err == nil && len(v.Discount) > 0 {
			opts.Discount = d.Kind.String()
		}
	}
	q := &jobs.Asked{Format: req.Format, Reading: opts, Named: campaign == nil, Now: wire.Time(b.core.Clock.UnixMilli()), Memory: b.savedAnswers(c), Cased: p.CaseSensitive}
	q.Corrected = b.correctedBefore(p)
	q.Exists = func(code string) bool {
		if _, err := domain.RulesOf(p).ParseNew(code); err != nil {
			return false
		}

		exists, err := b.exists(p, code)
		b.domain.LogOmitted(err) // the shard still rejects a duplicate

		return exists
	}
	q.LimitsEach = func(row *wire.VoucherImport) bool {
		target := b.campaignFor(p, campaign, row)
		return row.Redemption.PerCustomer.Or(0) > 0 || !row.Redemption.PerCustomer.Set && target != nil && target.Voucher.PerCustomer > 0
	}
	check := func() jobs.RowCheck { return b.rowCheck(ctx, c, p, campaign) }
	if req.DryRun {
		q.Check = check
	} else {
		q.Sums = check
	}
	return q
}

// rowCheck returns a read-only row validator. It tracks duplicates, so use one per pass.
func (b *Bulk) rowCheck(ctx context.Context, c *core.Call, p *catalog.Project, campaign *catalog.Campaign) jobs.RowCheck {
	before, input := make(map[coupon.Hash]struct{}), make(map[coupon.Hash]codeTerms)
	return func(row *wire.VoucherImport) (*wire.Error, []wire.ImportDifference) {
		code, err := domain.RulesOf(p).ParseNew(row.Code)
		if err != nil {
			return core.Fail(c, wire.KeyInvalidCode, err.Error()), nil
		}
		if b.domain.IsID(code.Folded) {
			return core.AsWire(c, domain.ErrCodeIsID(c)), nil
		}
		target := b.campaignFor(p, campaign, row)
		terms, err := b.checkRow(c, p, target, row)
		r := b.domain.ResolveText(p, row.Code, nil)
		var l shard.Look
		if err := r.Lookup(&l); err != nil {
			return core.AsWire(c, err), nil
		}
		exists := l.View.Found && !l.View.Deleted
		var differs []wire.ImportDifference
		if exists {
			id := b.domain.VoucherID(l.View.Slot, l.View.Ordinal)
			differs = append(terms.differences(b.termsOfCode(p, &l.View), b.formatterFor(p, target), id), b.diffConditions(ctx, c, p, row, &l.View, id)...)
		}
		if err != nil {
			return core.AsWire(c, err), differs
		}
		if exists {
			return core.Fail(c, wire.KeyDuplicateFound, messages.CodeExists), differs
		}
		if err := b.checkVerbatimDuplicate(c, p, row); err != nil {
			return core.AsWire(c, err), nil
		}
		if _, duplicate := before[r.Query.Hash]; duplicate {
			if first, stored := input[r.Query.Hash]; stored {
				differs = terms.differences(first, b.formatterFor(p, target), "")
			}
			return core.Fail(c, wire.KeyDuplicateFound, "The code appears twice in the file"), differs
		}
		if len(before) < duplicatesMax {
			before[r.Query.Hash] = struct{}{}
		}
		if len(input) < comparedRowsMax {
			input[r.Query.Hash] = terms.inherit(target)
		}
		return nil, nil
	}
}

// campaignFor returns the import's campaign, else the row's, else nil.
func (b *Bulk) campaignFor(p *catalog.Project, campaign *catalog.Campaign, row *wire.VoucherImport) *catalog.Campaign {
	if campaign == nil && row.Campaign != "" {
		return b.campaignOfRow(p, row)
	}
	return campaign
}

func (b *Bulk) exists(p *catalog.Project, code string) (bool, error) {
	r := b.domain.ResolveText(p, strings.TrimSpace(codefile.FromSheet(code)), nil)

	var l shard.Look
	err := r.Lookup(&l)

	return l.View.Found && !l.View.Deleted, err
}

// checkVerbatimDuplicate rejects a code that an earlier version imported without normalization, to avoid
// duplicating a card's balance.
func (b *Bulk) checkVerbatimDuplicate(c *core.Call, p *catalog.Project, row *wire.VoucherImport) error {
	if row.Written == "" {
		return nil
	}
	r, typed := b.domain.ResolveText(p, row.Written, nil), b.domain.ResolveText(p, row.Code, nil)
	var l shard.Look
	if err := r.Lookup(&l); err != nil {
		return core.AsWire(c, err)
	}
	if l.View.Found && !l.View.Deleted && r.Query.Hash != typed.Query.Hash {
		return core.Fail(c, wire.KeyDuplicateFound, messages.CodeExists)
	}
	return nil
}

// duplicatesMax bounds dry run memory. Later rows are compared only with this many initial ones.
const duplicatesMax = 1_000_000
