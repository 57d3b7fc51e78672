package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

func export(id string) *wire.Export {
	return &wire.Export{ID: id, Object: "export", Status: wire.ExportScheduled, Channel: "API", ExportedObject: "voucher", Format: wire.ExportCSV}
}

func (f *fake) CreateExport(_ context.Context, c engine.Call, req *wire.ExportCreate) (*wire.Export, error) {
	return export("exp_1"), f.saw(c, "CreateExport", req.ExportedObject)
}

func (f *fake) ExportTransactions(_ context.Context, c engine.Call, code, campaign string, _ *wire.ExportCreate) (*wire.Export, error) {
	return export("exp_1"), f.saw(c, "ExportTransactions", code, campaign)
}

func (f *fake) Export(_ context.Context, c engine.Call, id string) (*wire.Export, error) {
	return export(id), f.saw(c, "Export", id)
}

func (f *fake) ExportFile(_ context.Context, c engine.Call, id string) (*engine.ExportFile, error) {
	return &engine.ExportFile{}, f.saw(c, "ExportFile", id)
}

func (f *fake) ExportLink(id, token string) (engine.Caller, bool) {
	return engine.Caller{Role: engine.RoleViewer}, id == "exp_1" && token == "good"
}
