package shard

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

func TestDeprecatedEncodingsMatchTheFirstRelease(t *testing.T) {
	t.Parallel()
	if got := AppendSeal(nil, &Seal{Seq: 7}); string(got) != "\x07\x00\x00\x00\x00\x00\x00\x00" {
		t.Errorf("AppendSeal = %x", got)
	}
	if got := AppendTune(nil, &Tune{Budget: 7, Generation: 2}); string(got) != "\x07\x00\x00\x00\x00\x00\x00\x00\x02\x00" {
		t.Errorf("AppendTune = %x", got)
	}
	session := coupon.Hash{Hi: 1, Lo: 2}
	rec := Record{Details: AppendTail(nil, TagSession, codec.AppendHash(nil, session))}
	if got := SessionOf(&rec); got != session {
		t.Errorf("SessionOf = %v, want %v", got, session)
	}
	if got := SessionOf(&Record{}); !got.IsZero() {
		t.Errorf("SessionOf without a session = %v", got)
	}
}

func TestDeprecatedFilterIsUsed(t *testing.T) {
	t.Parallel()
	filter := new(told)
	w := newWorldWith(t, Config{Filter: filter})
	w.create("A", 0, Spec{})
	if want := []uint64{BloomKey(w.hash("A"))}; !slices.Equal(filter.keys, want) {
		t.Errorf("keys = %v, want %v", filter.keys, want)
	}
}
