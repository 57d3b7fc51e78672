package spreadsheet

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without this a workbook that a real program wrote is read otherwise than it was meant.
func TestWorkbooksOfALibrary(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		f := excelize.NewFile()
		day, err := f.NewStyle(&excelize.Style{NumFmt: 14})
		if err != nil {
			t.Fatal(err)
		}
		columns := rapid.IntRange(1, 6).Draw(t, "columns")
		want := []string{"C0"}
		for i := 1; i < columns; i++ {
			want[0] += fmt.Sprintf("|C%d", i)
		}
		stream, err := f.NewStreamWriter("Sheet1")
		if err != nil {
			t.Fatal(err)
		}
		head := make([]any, columns)
		for i := range head {
			head[i] = fmt.Sprintf("C%d", i)
		}
		if err := stream.SetRow("A1", head); err != nil {
			t.Fatal(err)
		}
		for row := range rapid.IntRange(0, 8).Draw(t, "rows") {
			cells, texts := make([]any, columns), make([]string, columns)
			for i := range cells {
				cells[i], texts[i] = drawCell(t, day)
			}
			if err := stream.SetRow(fmt.Sprintf("A%d", row+2), cells); err != nil {
				t.Fatal(err)
			}
			if countFilled(texts) > 0 {
				want = append(want, strings.TrimRight(strings.Join(texts, "|"), "|"))
			}
		}
		if err := stream.Flush(); err != nil {
			t.Fatal(err)
		}
		file, err := f.WriteToBuffer()
		if err != nil {
			t.Fatal(err)
		}
		got, _ := read(t, file.String(), Options{IsHeader: func(cells []string) bool { return cells[0] == "C0" }})
		for i := range got {
			got[i] = strings.TrimRight(got[i], "|")
		}
		if strings.Join(got, "\n") != strings.Join(want, "\n") {
			t.Fatalf("got  %q\nwant %q", got, want)
		}
	})
}

func drawCell(t *rapid.T, day int) (any, string) {
	switch rapid.IntRange(0, 4).Draw(t, "kind") {
	case 0:
		n := rapid.Int64Range(-999_999_999_999_999, 999_999_999_999_999).Draw(t, "number")
		return n, fmt.Sprint(n)
	case 1:
		on := rapid.Bool().Draw(t, "bool")
		return on, fmt.Sprint(on)
	case 2:
		at := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC).AddDate(0, 0, rapid.IntRange(0, 5000).Draw(t, "day"))
		return excelize.Cell{StyleID: day, Value: at}, at.Format(time.DateOnly)
	case 3:
		text := rapid.StringMatching(`[ a-zé<&>"'_x0-9]{1,12}[a-z]`).Draw(t, "text")
		return text, text
	}
	return nil, ""
}

func BenchmarkSheet(b *testing.B) {
	f := excelize.NewFile(excelize.Options{TmpDir: b.TempDir()}) // else a large sheet stays in /tmp
	stream, err := f.NewStreamWriter("Sheet1")
	if err != nil {
		b.Fatal(err)
	}
	const rows = 100_000
	for row := range rows {
		if err := stream.SetRow(fmt.Sprintf("A%d", row+1), []any{fmt.Sprintf("CODE-%07d", row), "GIFT_VOUCHER", 1250, "shop in Berlin", true}); err != nil {
			b.Fatal(err)
		}
	}
	if err := stream.Flush(); err != nil {
		b.Fatal(err)
	}
	file, err := f.WriteToBuffer()
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	for b.Loop() {
		if got, _ := read(b, file.String(), Options{}); len(got) != rows {
			b.Fatal(len(got))
		}
	}
}
