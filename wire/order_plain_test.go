package wire

import (
	"math"
	"math/rand/v2"
	"reflect"
	"strconv"
	"strings"
	"testing"
)

// A space before the first field leaves the whole line to the general decoder.
func checkPlainFields(t *testing.T, fields string) {
	t.Helper()

	got, gotErr := DecodeItems([]byte("[ {" + fields + "}]"))
	want, wantErr := DecodeItems([]byte("[{ " + fields + "}]"))

	if !reflect.DeepEqual(got, want) || !reflect.DeepEqual(gotErr, wantErr) {
		t.Fatalf("{%s} = %v, %v; want %v, %v", fields, got, gotErr, want, wantErr)
	}
}

func TestPlainFieldsDecodeLikeOthers(t *testing.T) {
	t.Parallel()

	values := []string{
		`1`, `0`, `07`, `250`, `-3`, `2.5`, `1e2`, `4 `, `999999999999999`, `9999999999999999`, `18446744073709551617`,
		`"12"`, `""`, `"é"`, `"a\n"`, "\"\t\"", `"product"`, `"sku"`, `"skus"`, `"a"x`, `"a`, `null`, `false`, `{}`, ``, `1,`,
		strconv.Quote(strings.Repeat("x", IDBytesMax)), strconv.Quote(strings.Repeat("x", IDBytesMax+1)),
	}

	for _, first := range []string{``, `"source_id":"a",`, `"product_id":"a","sku_id":"b",`, `"related_object":"sku","quantity":2,`, `"price":5,"amount":5,`} {
		for _, name := range itemFields {
			for _, value := range values {
				checkPlainFields(t, first+strconv.Quote(name)+":"+value)
			}
		}
	}
}

func FuzzPlainFields(f *testing.F) {
	f.Add(`"source_id":"a","related_object":"product","quantity":2,"price":150`)
	f.Fuzz(checkPlainFields)
}

func TestAppendIntMatchesStrconv(t *testing.T) {
	t.Parallel()

	random := rand.New(rand.NewPCG(1, 2))
	values := []int64{math.MinInt64, -1, 1e8 - 1, 1e8, math.MaxInt64}

	for half := range int64(1e4) {
		values = append(values, half, half*1e4, half*1e4+9999, random.Int64N(1e9))
	}

	for _, value := range values {
		if got, want := string(appendInt([]byte("x"), value)), "x"+strconv.FormatInt(value, 10); got != want {
			t.Fatalf("appendInt = %s, want %s", got, want)
		}
	}
}
