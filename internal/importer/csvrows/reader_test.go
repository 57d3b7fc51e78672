package csvrows

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
)

// Without this a line that a CR alone ends is a part of the row before, or the buffer's end cuts a
// row in two. Package wire has the tests for quotes.
func TestLineEnds(t *testing.T) {
	is := func(text string, cr bool, want ...string) {
		t.Helper()
		for _, in := range []io.Reader{strings.NewReader(text), iotest.OneByteReader(strings.NewReader(text))} {
			r := New(in, Options{Comma: ';', CR: cr, Line: 5})
			r.Key(0)
			var got []string
			for {
				cells, err := r.Read()
				var bad *Error
				if errors.Is(err, io.EOF) {
					break
				}
				if errors.As(err, &bad) {
					cells = []string{bad.Code, bad.Message[:7]}
				} else if err != nil {
					t.Fatal(err)
				}
				got = append(got, string(rune('0'+r.Line()))+"="+strings.Join(cells, "|"))
			}
			if !slices.Equal(got, want) {
				t.Errorf("%q:\n got %q\nwant %q", text, got, want)
			}
		}
	}
	is("a;b\rc;d\r\ne\n", true, "5=a|b", "6=c|d", "7=e")
	is("a;b\rc;d\r\ne\n", false, "5=a|b\rc|d", "6=e")
	is("a;\"b\rc\"\r\"d\"\r\r\r\ne\r", true, "5=a|b\rc", "7=d", ":=e")
	is("a;b\rA-11;\"x\rA-12;y\rA-13;z\"\rA-14;c", true, "5=a|b", "6=A-11|a quote", "7=A-12|y", "8=A-13|a quote", "9=A-14|c")
}

// Without this a note of two lines before the code of its row passes for two rows.
func TestANoteBeforeTheKey(t *testing.T) {
	is := func(text, want string) {
		t.Helper()
		r := New(strings.NewReader("note,code,n\n"+text), Options{})
		r.Key(1)
		_, _ = r.Read() // the header
		cells, err := r.Read()
		if got := strings.Join(cells, "|"); got != want || (err == nil) != (want != "") {
			t.Errorf("%q: got %q, %v", text, got, err)
		}
	}
	is("\"Hello, \"\"x\"\"\n12.5\",A-11,1\n", "Hello, \"x\"\n12.5|A-11|1")
	is("\"big,A-11,1\nsmall\",A-12,2\n", "")
}
