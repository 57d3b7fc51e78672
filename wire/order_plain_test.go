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

func TestPlainProductFieldsDecodeLikeOthers(t *testing.T) {
	t.Parallel()

	values := []string{`1`, `""`, `"é"`, `"a\n"`, `"a"x`, `"a`, `null`, `{}`, strconv.Quote(strings.Repeat("x", IDBytesMax+1))}

	for _, first := range []string{``, `"id":"a",`, `"source_id":"a","name":"b","sku":"c",`} {
		for _, name := range productFields {
			for _, value := range values {
				checkPlainObject(t, "product", first+strconv.Quote(name)+":"+value)
			}
		}
	}
}

// checkPlainObject is checkPlainFields for an object in a line.
func checkPlainObject(t *testing.T, name, fields string) {
	t.Helper()

	plain := []byte(`[{"` + name + `": {` + fields + "}}]")
	got, gotErr := DecodeItems(plain)
	want, wantErr := DecodeItems([]byte(`[{"` + name + `":{ ` + fields + "}}]"))

	if !reflect.DeepEqual(got, want) || !reflect.DeepEqual(gotErr, wantErr) {
		t.Fatalf("%s = %v, %v; want %v, %v", plain, got, gotErr, want, wantErr)
	}

	if wantErr != nil {
		return
	}
	if stored, err := DecodeRecordItems(nil, AppendItems(nil, want), nil); err != nil || !reflect.DeepEqual(stored, want) {
		t.Fatalf("%s from a record = %v, %v; want %v", plain, stored, err, want)
	}
}

func TestPlainMetadataDecodesLikeOther(t *testing.T) {
	t.Parallel()

	keys := []string{`"a"`, `"ab"`, `"a "`, `"b"`, `"c"`, `"d"`, `"e"`, `"f"`, `"g"`, `"h"`, `"i"`, `""`, `"é"`, `"\u0061"`, `a`}
	values := []string{`"x"`, `"<,}"`, `true`, `false`, `12`, `0`, `01`, `-1`, `1.0`, `truer`, `null`, `"\n"`, "\"\u2028\"", `[1]`, `{}`, `"x`, ``}
	random := rand.New(rand.NewPCG(1, 2))

	for range 5000 {
		members := make([]string, random.IntN(plainMembersMax+3))
		keyCount, valueCount := 1+random.IntN(len(keys)), 1+random.IntN(len(values))
		order := random.Perm(keyCount)

		for i := range members {
			members[i] = keys[order[i%keyCount]] + ":" + values[random.IntN(valueCount)]
		}

		checkPlainObject(t, "metadata", strings.Join(members, ","))
	}
}

func FuzzPlainMetadata(f *testing.F) {
	f.Add(`"line_id":"a","brand":"b","sale":true,"size":42`)
	f.Fuzz(func(t *testing.T, fields string) { checkPlainObject(t, "metadata", fields) })
}
