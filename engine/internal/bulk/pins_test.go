package bulk

import (
	"encoding/csv"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without it imported cards pay with their number alone, or a list that Scrip writes has their PINs.
func TestImportPINs(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":9000}}}`)
	job := w.importJob(w.Call, &ImportRequest{Campaign: "cards", Format: jobs.FormatJSON}, `[{"code":"CARD-A","pin":"0XQZ42"},{"code":"CARD-B"},
		{"code":"CARD-C","pin":"XQZ!7"},{"code":"CARD-D","draw_pin":true},{"code":"CARD-E","has_pin":true},{"code":"CARD-A","pin":"XQZ9"},{"code":"CARD-F","pin":987654}]`)
	w.reopen()
	w.Declined("CARD-A", order50, wire.KeyPINRequired)
	w.Declined("CARD-A", order50+`,"pin":"XQZ9"`, wire.KeyWrongPIN)
	w.Redeem("CARD-A", order50+`,"pin":"0XQZ42"`)
	w.Redeem("CARD-B", order50)
	var lists strings.Builder
	w.OK(w.RejectsCSV(t.Context(), w.Call, job.AsyncActionID, &lists))
	for _, want := range []string{"CARD-C,invalid_voucher,pin must have 3 to 16", "CARD-D,not_supported", `CARD-E,invalid_voucher,"pin is missing`, "CARD-A,duplicate_found", "CARD-F,invalid_payload"} {
		if !strings.Contains(lists.String(), want) {
			t.Errorf("no %s in\n%s", want, &lists)
		}
	}
	w.OK(w.ExportCSV(t.Context(), w.Call, "", &lists))
	if all := lists.String(); strings.Contains(all, "XQZ") || strings.Contains(all, "987654") {
		t.Errorf("a PIN is in\n%s", all)
	}
}

// Without it the printer gets other PINs than the cards take, those of other cards, or anybody gets them at any time.
func TestPrintExportIncludesGeneratedPINs(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.Campaign(`{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":9000}}}`)
		w.Add("cards", "OWN", `{"draw_pin":true}`)
		generate := func(count int64, pins bool) string {
			t.Helper()
			job, err := w.Generate(t.Context(), w.Call, "cards", count, &wire.GenerateRequest{DrawPIN: pins})
			w.OK(err)
			w.awaitJobs()
			return job.AsyncActionID
		}
		list := func(c core.Call, job, key string) [][]string {
			t.Helper()
			var text strings.Builder
			w.Wants(w.PINsCSV(t.Context(), c, job, &text), key)
			rows, err := csv.NewReader(strings.NewReader(text.String())).ReadAll()
			w.OK(err)
			return rows
		}
		job, plain := generate(1200, true), generate(2, false)
		generate(2, true)
		w.reopen()
		rows := list(w.Call, job, "")
		if len(rows) != 1201 {
			t.Fatalf("%d rows", len(rows))
		}
		for _, row := range [][]string{rows[1], rows[600], rows[1200]} {
			w.Declined(row[0], order50, wire.KeyPINRequired)
			w.Redeem(row[0], order50+`,"pin":"`+row[1]+`"`)
		}
		_, err := w.update(rows[1][0], `{"draw_pin":true}`)
		w.OK(err)
		if now := list(w.Call, job, ""); len(now) != 1200 || now[1][1] != rows[2][1] {
			t.Errorf("after one card got another PIN the list has %d rows, and begins with %v", len(now), now[1])
		}
		list(w.Call, plain, wire.KeyNotFound)
		viewer, marketer := w.Call, w.Call
		viewer.Caller.Role, marketer.Caller.Staff = core.RoleViewer, staff.Marketer
		list(viewer, job, wire.KeyForbidden)
		list(marketer, job, wire.KeyForbidden)
		w.Advance(24*time.Hour - time.Millisecond)
		list(w.Call, job, "")
		w.Advance(time.Millisecond)
		list(w.Call, job, wire.KeyNotFound)
	})
}

// Without it somebody who may not give money takes the PINs off cards by a list, or a list draws PINs that nobody learns.
func TestImportChangesPINs(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD-A", `{"gift":{"amount":9000},"metadata":{"PIN":"4711"}}`)
	w.Create("CARD-B", `{"gift":{"amount":9000}}`)
	change := func(c core.Call, list string) error {
		_, err := w.ImportRows(t.Context(), c, wire.AsyncVouchersUpdate, jobs.FormatJSON, strings.NewReader(list))
		w.awaitJobs()
		return err
	}
	w.OK(change(w.Call, `[{"code":"CARD-A","pin":"4711","metadata":{"PIN":null}},{"code":"CARD-B","draw_pin":true}]`))
	if a, b := w.Voucher("CARD-A"), w.Voucher("CARD-B"); !a.HasPIN || string(a.Metadata) != "{}" || b.HasPIN {
		t.Errorf("%s\n%s", jsonOf(t, a), jsonOf(t, b))
	}
	limited := w.Call
	limited.Caller.Staff = staff.Marketer
	w.Wants(change(limited, `[{"code":"CARD-A","pin":null}]`), wire.KeyForbidden)
	w.Redeem("CARD-A", order50+`,"pin":"4711"`)
}

// Without it a card that is read back from an export pays without its PIN, or a file without such cards has a column that
// nobody has asked for.
func TestExportMarksCardsWithPIN(t *testing.T) {
	w := newWorld(t, 1)
	const chosen = `"parameters":{"fields":["code","voucher_type","value"],"order":"created_at"}`
	w.Create("CARD-A", `{"gift":{"amount":9000}}`)
	if file := w.export("voucher", chosen); file != "code,voucher_type,value\nCARD-A,GIFT_VOUCHER,9000\n" {
		t.Errorf("without PINs:\n%s", file)
	}
	w.Create("CARD-B", `{"gift":{"amount":9000},"pin":"XQZ1"}`)
	if file := w.export("voucher", `"format":"jsonl",`+chosen); strings.Count(file, `"has_pin":true`) != 1 || strings.Count(file, "\n") != 2 {
		t.Errorf("as JSON:\n%s", file)
	}
	var whole strings.Builder
	w.OK(w.ExportCSV(t.Context(), w.Call, "", &whole))
	some := w.export("voucher", chosen)
	for i, file := range []string{whole.String(), some, w.export("voucher", `"parameters":{"order":"created_at"}`), strings.ReplaceAll(some, "true", "WAHR"),
		w.export("voucher", `"parameters":{"fields":["has_pin","code","type","gift"],"order":"created_at"}`)} {
		into := func(name string, hints wire.ImportHints, file string) (rejects string) {
			w.Call = w.Project(fmt.Sprint(name, i), "ADMIN")
			var list strings.Builder
			w.OK(w.RejectsCSV(t.Context(), w.Call, w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: hints}, file).AsyncActionID, &list))
			w.Redeem("CARD-A", order50)
			return list.String()
		}
		if rejects := into("as it is", wire.ImportHints{}, file); !strings.Contains(rejects, "CARD-B,invalid_voucher") {
			t.Errorf("%s\nrejects %s", file, rejects)
		}
		w.Declined("CARD-B", order50, wire.KeyNotFound)
		into("given up", wire.ImportHints{Drop: []string{"has_pin"}}, file)
		w.Redeem("CARD-B", order50)
		lines := strings.Split(file, "\n")
		into("with PINs", wire.ImportHints{}, lines[0]+",PIN\n"+lines[1]+",\n"+lines[2]+",XQZ1\n")
		w.Declined("CARD-B", order50, wire.KeyPINRequired)
		w.Redeem("CARD-B", order50+`,"pin":"XQZ1"`)
		if card := jsonOf(t, w.Voucher("CARD-B")); strings.Contains(card, "XQZ") {
			t.Error(card)
		}
	}
}
