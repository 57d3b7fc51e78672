package test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// conditionsOf is a validation rule of so many conditions, all of which the order of
// BenchmarkRules meets.
func conditionsOf(n int) string {
	kinds := []string{
		`{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}`,
		`{"name":"order.items.any","conditions":{"$is":["shoe-%d","shoe"]}}`,
		`{"name":"customer.email","conditions":{"$ends_with":["@example-%d.org","@example.org"]}}`,
		`{"name":"order.metadata","property":"channel","conditions":{"$is_not":["till-%d"]}}`,
		`{"name":"order.items.count","conditions":{"$less_than":[1%d]}}`,
	}
	rules, logic := make([]string, n), make([]string, n)
	for i := range n {
		rules[i] = fmt.Sprintf(`"%d":`+kinds[i%len(kinds)], i+1, i)
		logic[i] = fmt.Sprint(i + 1)
	}
	return fmt.Sprintf(`{%s,"logic":%q}`, strings.Join(rules, ","), strings.Join(logic, " and "))
}

// BenchmarkRules is what the conditions of a validation rule add to a validation and to a
// redemption. The order is the same for all.
func BenchmarkRules(b *testing.B) {
	for _, n := range []int{0, 5, 20} {
		e, call := benchEngine(b)
		w := &world{t: b, Engine: e, c: call}
		follows := ""
		if n > 0 {
			follows = `,"validation_rules":["` + w.rule(conditionsOf(n)).ID + `"]`
		}
		w.shop().Create("RULED", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}`+follows+`}`)
		req := stack(b, "RULED", `,"customer":{"source_id":"ann","email":"ann@example.org"},
			"order":{"amount":10000,"metadata":{"channel":"web"},"items":[{"product_id":"shoe","quantity":1,"price":10000}]}`)
		ctx := context.Background()
		b.Run(fmt.Sprintf("validate/conditions=%d", n), func(b *testing.B) {
			b.ReportAllocs()
			b.SetParallelism(64)
			b.RunParallel(func(pb *testing.PB) {
				for pb.Next() {
					out := new(wire.ValidationResponse)
					if err := e.redemption.Validate(ctx, call, req, out); err != nil || !out.Valid {
						b.Error(err, out.Valid)
						return
					}
				}
			})
		})
		b.Run(fmt.Sprintf("redeem/conditions=%d", n), func(b *testing.B) {
			b.ReportAllocs()
			b.SetParallelism(64)
			b.RunParallel(func(pb *testing.PB) {
				out := new(wire.RedeemResponse)
				for pb.Next() {
					if err := e.redemption.Redeem(ctx, call, req, out); err != nil {
						b.Error(err)
						return
					}
				}
			})
		})
	}
}

// BenchmarkPublish gives each of many customers, who are not known before, a code of their own.
func BenchmarkPublish(b *testing.B) {
	e, call := benchEngine(b)
	w := &world{t: b, Engine: e, c: call}
	w.shop().TenPercent("Personal", `,"type":"AUTO_UPDATE"`, "")
	var n atomic.Int64
	b.ReportAllocs()
	b.SetParallelism(64)
	b.RunParallel(func(pb *testing.PB) {
		for pb.Next() {
			identity := n.Add(1)
			req := bootstraptest.Decode[wire.PublicationCreate](b, fmt.Sprintf(`{"customer":{"source_id":"c-%d"},"campaign":{"name":"Personal"},"source_id":"p-%d"}`, identity, identity))
			if _, err := e.publications.Publish(context.Background(), call, req); err != nil {
				b.Error(err)
				return
			}
		}
	})
}

// BenchmarkExportCodes writes the table of a campaign's codes.
func BenchmarkExportCodes(b *testing.B) {
	const codes = 100_000
	e, call := benchEngine(b)
	w := &world{t: b, Engine: e, c: call}
	camp := w.shop().TenPercent("Many", fmt.Sprintf(`,"vouchers_count":%d`, codes), "").ID
	w.awaitJobs()
	for b.Loop() {
		if err := e.bulk.ExportCSV(context.Background(), call, camp, io.Discard); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/codes, "ns/code")
}

// BenchmarkOwedCards writes the file by card, of cards that nobody has used.
func BenchmarkOwedCards(b *testing.B) {
	const cards = 100_000
	e, call := benchEngine(b)
	w := &world{t: b, Engine: e, c: call}
	w.shop().Campaign(fmt.Sprintf(`{"name":"Many","vouchers_count":%d,"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`, cards))
	w.awaitJobs()
	for b.Loop() {
		if err := e.reports.OwedCardsCSV(context.Background(), call, OwedCardsQuery{}, io.Discard); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/cards, "ns/card")
}
