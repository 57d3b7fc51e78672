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

func (f *fake) Vouchers(_ context.Context, c engine.Call, q engine.VoucherQuery) (*wire.List[wire.Voucher], error) {
	return &wire.List[wire.Voucher]{DataRef: wire.ListVouchers}, f.saw(c, "Vouchers", fmt.Sprintf("%+v", q))
}

func (f *fake) SetVoucherEnabled(_ context.Context, c engine.Call, code string, on bool) (*wire.Voucher, error) {
	return voucher(code), f.saw(c, "SetVoucherEnabled", code, on)
}

func (f *fake) DeleteCampaign(_ context.Context, c engine.Call, id string) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "DeleteCampaign", id)
}

func (f *fake) Campaigns(_ context.Context, c engine.Call, q engine.CampaignQuery) (*wire.List[wire.Campaign], error) {
	return &wire.List[wire.Campaign]{DataRef: wire.ListCampaigns}, f.saw(c, "Campaigns", fmt.Sprintf("%+v", q))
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

func (f *fake) Customers(_ context.Context, c engine.Call, q engine.CustomerQuery) (*wire.List[wire.CustomerAnswer], error) {
	return &wire.List[wire.CustomerAnswer]{DataRef: wire.ListCustomers}, f.saw(c, "Customers", fmt.Sprintf("%+v", q))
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

func (f *fake) FilteredKeys(_ context.Context, c engine.Call, filters string) (*wire.List[wire.APIKey], error) {
	return &wire.List[wire.APIKey]{DataRef: wire.ListData, Data: []wire.APIKey{{ID: "key_1"}}}, f.saw(c, "Keys", filters)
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

func (f *fake) UndoJob(_ context.Context, c engine.Call, id string) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_2"}, f.saw(c, "UndoJob", id)
}
