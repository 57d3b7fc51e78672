package httpapi

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// The fake engine's methods for objects: codes, campaigns, customers, jobs, events, keys.

func voucher(code string) *wire.Voucher {
	return &wire.Voucher{ID: "v_1", Code: code, Type: wire.VoucherDiscount, Object: "voucher"}
}

func (f *fake) CreateVoucher(_ context.Context, c engine.Call, code string, _ *wire.VoucherCreate) (*wire.Voucher, error) {
	return voucher(code), f.saw(c, "CreateVoucher", code)
}

func (f *fake) Voucher(_ context.Context, c engine.Call, code string) (*wire.Voucher, error) {
	return voucher(code), f.saw(c, "Voucher", code)
}

func (f *fake) UpdateVoucher(_ context.Context, c engine.Call, code string, _ *wire.VoucherUpdate) (*wire.Voucher, error) {
	return voucher(code), f.saw(c, "UpdateVoucher", code)
}

func (f *fake) DeleteVoucher(_ context.Context, c engine.Call, code string) error {
	return f.saw(c, "DeleteVoucher", code)
}

func (f *fake) Vouchers(_ context.Context, c engine.Call, q engine.VoucherQuery) (*wire.List[wire.Voucher], error) {
	return &wire.List[wire.Voucher]{DataRef: wire.ListVouchers}, f.saw(c, "Vouchers", fmt.Sprintf("%+v", q))
}

func (f *fake) SetVoucherEnabled(_ context.Context, c engine.Call, code string, on bool) (*wire.Voucher, error) {
	return voucher(code), f.saw(c, "SetVoucherEnabled", code, on)
}

func (f *fake) ChangeBalance(_ context.Context, c engine.Call, code string, req *wire.BalanceChange) (*wire.BalanceResponse, error) {
	return &wire.BalanceResponse{Amount: req.Amount.Value}, f.saw(c, "ChangeBalance", code, req.Amount.Value)
}

func (f *fake) Liability(_ context.Context, c engine.Call, q engine.LiabilityQuery) (*wire.Liability, error) {
	return &wire.Liability{Object: "liability", Data: []wire.CurrencyLiability{}}, f.saw(c, "Liability", fmt.Sprintf("%+v", q))
}

func (f *fake) Transactions(_ context.Context, c engine.Call, code string, p engine.Page) (*wire.List[wire.Transaction], error) {
	return &wire.List[wire.Transaction]{DataRef: wire.ListData}, f.saw(c, "Transactions", code, p.Cursor, p.Number)
}

func (f *fake) Timeline(_ context.Context, c engine.Call, code string, p engine.Page) (*wire.List[wire.Event], error) {
	return &wire.List[wire.Event]{DataRef: wire.ListData}, f.saw(c, "Timeline", code, p.Limit)
}

func campaign(id string) *wire.Campaign { return &wire.Campaign{ID: id, Name: id, Object: "campaign"} }

func (f *fake) CreateCampaign(_ context.Context, c engine.Call, req *wire.CampaignCreate) (*wire.Campaign, error) {
	return campaign(req.Name), f.saw(c, "CreateCampaign", req.Name)
}

func (f *fake) Campaign(_ context.Context, c engine.Call, id string) (*wire.Campaign, error) {
	return campaign(id), f.saw(c, "Campaign", id)
}

func (f *fake) UpdateCampaign(_ context.Context, c engine.Call, id string, _ *wire.CampaignUpdate) (*wire.Campaign, error) {
	return campaign(id), f.saw(c, "UpdateCampaign", id)
}

func (f *fake) DeleteCampaign(_ context.Context, c engine.Call, id string) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "DeleteCampaign", id)
}

func (f *fake) Campaigns(_ context.Context, c engine.Call, q engine.CampaignQuery) (*wire.List[wire.Campaign], error) {
	return &wire.List[wire.Campaign]{DataRef: wire.ListCampaigns}, f.saw(c, "Campaigns", fmt.Sprintf("%+v", q))
}

func (f *fake) SetCampaignEnabled(_ context.Context, c engine.Call, id string, on bool) (*wire.Campaign, error) {
	return campaign(id), f.saw(c, "SetCampaignEnabled", id, on)
}

func (f *fake) CampaignOverview(_ context.Context, c engine.Call, q engine.OverviewQuery) (*wire.CampaignOverview, error) {
	return &wire.CampaignOverview{Object: "campaign_overview", Data: []wire.CampaignProgress{}}, f.saw(c, "CampaignOverview", fmt.Sprintf("%+v", q))
}

func (f *fake) WeekOverview(_ context.Context, c engine.Call) (*wire.WeekOverview, error) {
	return &wire.WeekOverview{Object: "week_overview", Days: []wire.WeekDay{}}, f.saw(c, "WeekOverview")
}

func (f *fake) CampaignReport(_ context.Context, c engine.Call, id string, q engine.ReportQuery) (*wire.CampaignReport, error) {
	return &wire.CampaignReport{Object: "campaign_report", CampaignID: id, Days: []wire.ReportDay{}}, f.saw(c, "CampaignReport", id, q.From, q.To)
}

func (f *fake) Preflight(_ context.Context, c engine.Call, id string, req *wire.PreflightRequest) (*wire.Preflight, error) {
	return &wire.Preflight{Object: "campaign_preflight", CampaignID: id, Carts: []wire.PreflightCart{}}, f.saw(c, "Preflight", id, req.VouchersCount.Or(0))
}

func (f *fake) CampaignSummary(_ context.Context, c engine.Call, id string) (*wire.CampaignSummary, error) {
	return &wire.CampaignSummary{Object: "campaign_summary", CampaignID: id}, f.saw(c, "CampaignSummary", id)
}

func (f *fake) CampaignLive(_ context.Context, c engine.Call, id string) (*wire.CampaignLive, error) {
	return &wire.CampaignLive{Object: "campaign_live", Summary: &wire.CampaignSummary{Object: "campaign_summary"}, Seconds: []wire.LiveSecond{}, Refusals: []wire.RefusalCount{}}, f.saw(c, "CampaignLive", id)
}

func (f *fake) AddVoucher(_ context.Context, c engine.Call, id, code string, _ *wire.VoucherCreate) (*wire.Voucher, error) {
	return voucher(code), f.saw(c, "AddVoucher", id, code)
}

func (f *fake) Generate(_ context.Context, c engine.Call, id string, n int64, _ *wire.GenerateRequest) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "Generate", id, n)
}

func (f *fake) ImportFile(_ context.Context, c engine.Call, req *engine.ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error) {
	if f.onImport != nil {
		if err := f.onImport(body); err != nil {
			return nil, nil, err
		}
		return &wire.Accepted{AsyncActionID: "aa_1"}, nil, nil
	}
	file, err := io.ReadAll(body)
	if err != nil {
		return nil, nil, reject(wire.KeyInternalError, err.Error()) // as an engine does that wraps it
	}
	input := []any{req.Campaign, req.Format, string(file)}
	if req.DryRun || req.Amounts != "" || req.Dates != "" || req.From != "" || req.Drop != nil {
		input = append(input, req.DryRun, req.Amounts, req.Dates, req.From, strings.Join(req.Drop, "|"))
	}
	return &wire.Accepted{AsyncActionID: "aa_1"}, &wire.ImportReport{Object: "import_report"}, f.saw(c, "Import", input...)
}

func (f *fake) ExportCSV(ctx context.Context, c engine.Call, id string, w io.Writer) error {
	if f.onExport != nil {
		return f.onExport(ctx, w)
	}
	_, err := io.WriteString(w, "Code\nA\nB\n")
	_ = f.saw(c, "ExportCSV", id)
	return err
}

func (f *fake) RejectsCSV(_ context.Context, c engine.Call, id string, w io.Writer) error {
	_, err := io.WriteString(w, "row,code,reason,details\n1,=1+1,invalid_code,-5\n")
	_ = f.saw(c, "RejectsCSV", id)
	return err
}

func (f *fake) PutCustomer(_ context.Context, c engine.Call, req *wire.Customer) (*wire.CustomerAnswer, error) {
	return &wire.CustomerAnswer{ID: "cust_1"}, f.saw(c, "PutCustomer", req.SourceID)
}

func (f *fake) Customer(_ context.Context, c engine.Call, id string) (*wire.CustomerAnswer, error) {
	return &wire.CustomerAnswer{ID: id}, f.saw(c, "Customer", id)
}

func (f *fake) UpdateCustomer(_ context.Context, c engine.Call, id string, _ *wire.CustomerUpdate) (*wire.CustomerAnswer, error) {
	return &wire.CustomerAnswer{ID: id}, f.saw(c, "UpdateCustomer", id)
}

func (f *fake) DeleteCustomer(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "DeleteCustomer", id)
}

func (f *fake) MergeCustomers(_ context.Context, c engine.Call, id string, req *wire.CustomerMerge) (*wire.CustomerAnswer, error) {
	return &wire.CustomerAnswer{Object: "customer"}, f.saw(c, "MergeCustomers", id, req.From)
}

func (f *fake) Customers(_ context.Context, c engine.Call, q engine.CustomerQuery) (*wire.List[wire.CustomerAnswer], error) {
	return &wire.List[wire.CustomerAnswer]{DataRef: wire.ListCustomers}, f.saw(c, "Customers", fmt.Sprintf("%+v", q))
}

func (f *fake) AsyncAction(_ context.Context, c engine.Call, id string) (*wire.AsyncAction, error) {
	return &wire.AsyncAction{ID: id}, f.saw(c, "AsyncAction", id)
}

func (f *fake) AsyncActions(_ context.Context, c engine.Call, p engine.Page) (*wire.List[wire.AsyncAction], error) {
	return &wire.List[wire.AsyncAction]{DataRef: wire.ListAsyncActions}, f.saw(c, "AsyncActions", p.Limit, p.Number)
}

func (f *fake) Events(_ context.Context, c engine.Call, cursor string, limit int) (*wire.List[wire.Event], error) {
	if cursor == "broken" {
		return nil, reject(wire.KeyInvalidQueryParams, "")
	}
	return &wire.List[wire.Event]{DataRef: wire.ListData}, f.saw(c, "Events", cursor, limit)
}

func (f *fake) EventsFrom(_ context.Context, c engine.Call, at wire.Time) (string, error) {
	return "then", f.saw(c, "EventsFrom", int64(at))
}

func (f *fake) EventsNow(_ context.Context, c engine.Call) (string, error) {
	return "now", f.saw(c, "EventsNow")
}

func (f *fake) FollowEvents(ctx context.Context, c engine.Call, cursor string, deliver func(wire.Event) error) error {
	_ = f.saw(c, "FollowEvents", cursor)
	if f.onFollow != nil {
		return f.onFollow(ctx, cursor, deliver)
	}
	<-ctx.Done()
	return ctx.Err()
}

func (f *fake) FollowTestEvents(ctx context.Context, c engine.Call, deliver func(wire.Event) error) error {
	if err := deliver(wire.Event{ID: "ev_test", Type: "voucher.created", Test: true}); err != nil {
		return err
	}
	<-ctx.Done()
	return f.saw(c, "FollowTestEvents")
}

func (f *fake) SendTestEvent(_ context.Context, c engine.Call, req *wire.TestEventSend) (*wire.TestEventSent, error) {
	return new(wire.TestEventSent), f.saw(c, "SendTestEvent", req.Type, req.Receiver)
}

func (f *fake) Project(_ context.Context, c engine.Call) (*wire.Project, error) {
	return &wire.Project{ID: "proj_1"}, f.saw(c, "Project")
}

func (f *fake) UpdateProject(_ context.Context, c engine.Call, req *wire.ProjectUpdate) (*wire.Project, error) {
	return &wire.Project{ID: "proj_1"}, f.saw(c, "UpdateProject", req.IdempotencySource)
}

func (f *fake) CreateKey(_ context.Context, c engine.Call, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	return &wire.APIKey{ID: "key_1", Role: req.Role}, f.saw(c, "CreateKey", req.Role)
}

func (f *fake) FilteredKeys(_ context.Context, c engine.Call, filters string) (*wire.List[wire.APIKey], error) {
	return &wire.List[wire.APIKey]{DataRef: wire.ListData, Data: []wire.APIKey{{ID: "key_1"}}}, f.saw(c, "Keys", filters)
}

func (f *fake) RotateKey(_ context.Context, c engine.Call, id string) (*wire.APIKey, error) {
	return &wire.APIKey{ID: id}, f.saw(c, "RotateKey", id)
}

func (f *fake) RevokeKey(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "RevokeKey", id)
}

func (f *fake) Status() engine.Status   { return engine.Status{Version: "test", Backup: f.backup} }
func (f *fake) Ready() (bool, []string) { return f.ready, f.reasons }
func (f *fake) Live() bool              { return f.live }
func (f *fake) RefusesChanges() string  { return f.refuses }

func (f *fake) ClockStatus() engine.ClockStatus { return engine.ClockStatus{Refused: true} }

func (f *fake) AcceptClock(at wire.Time) (engine.ClockStatus, error) {
	return engine.ClockStatus{Accepted: true}, f.saw(engine.Call{}, "AcceptClock", at.String())
}

func (f *fake) ClusterStatus(context.Context) (engine.ClusterStatus, error) {
	return engine.ClusterStatus{ClusterID: "c-1"}, nil
}

func (f *fake) SafeToStop(_ context.Context, node string) error {
	return f.saw(engine.Call{}, "SafeToStop", node)
}

func (f *fake) ChangeCluster(_ context.Context, c engine.ClusterChange) error {
	return f.saw(engine.Call{}, "ChangeCluster", c.Do, c.Node, c.New)
}

func (f *fake) Denied(appID []byte, c engine.Caller) {
	f.denied.Store(string(appID) + c.Role)
}

func (f *fake) RedemptionRefused(key string) { f.uncounted.Store(key) }

func (f *fake) Digests(context.Context) ([]engine.GroupDigests, error) {
	return []engine.GroupDigests{{Group: "catalog", Equal: true}}, f.saw(engine.Call{}, "Digests")
}

func (f *fake) ChangeSigningKey(context.Context) error {
	return f.saw(engine.Call{}, "ChangeSigningKey")
}

func (f *fake) Backup(_ context.Context, dir string) (engine.BackupInfo, error) {
	return engine.BackupInfo{}, f.saw(engine.Call{}, "Backup", dir)
}

func (f *fake) Refusals(_ context.Context, c engine.Call, q engine.RefusalQuery) (*wire.List[wire.Refusal], error) {
	return &wire.List[wire.Refusal]{DataRef: wire.ListData, Kept: &wire.RefusalsKept{}}, f.saw(c, "Refusals", fmt.Sprintf("%+v", q))
}

func (f *fake) RefusalCounts(_ context.Context, c engine.Call, q engine.RefusalCountQuery) (*wire.RefusalCounts, error) {
	return &wire.RefusalCounts{Object: "list", DataRef: wire.ListData, Data: []wire.RefusalCount{}}, f.saw(c, "RefusalCounts", fmt.Sprintf("%+v", q))
}

func (f *fake) DeleteCustomerPermanently(_ context.Context, c engine.Call, id string) (*wire.PermanentDeletion, error) {
	return new(wire.PermanentDeletion), f.saw(c, "DeleteCustomerPermanently", id)
}

func (f *fake) Consents(_ context.Context, c engine.Call) (*wire.Consents, error) {
	return new(wire.Consents), f.saw(c, "Consents")
}

func (f *fake) UpdateConsents(_ context.Context, c engine.Call, customer string, input map[string]bool) error {
	return f.saw(c, "UpdateConsents", customer, input)
}

func (f *fake) CancelJob(_ context.Context, c engine.Call, id string) (*wire.AsyncAction, error) {
	return &wire.AsyncAction{ID: id}, f.saw(c, "CancelJob", id)
}

func (f *fake) UndoJob(_ context.Context, c engine.Call, id string) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_2"}, f.saw(c, "UndoJob", id)
}
