package network

import (
	"bytes"
	"encoding/hex"
	"errors"
	"reflect"
	"testing"
	"time"
)

var someFrame = Frame{Kind: 3, State: Answer, Group: 7, Call: 0x0102030405060708, Patience: 1300 * time.Millisecond, Body: []byte("body")}

var someHello = hello{oldest: 1, newest: 2, purpose: forStream, incarnation: 9, cluster: "c-1", node: "n-1", address: "127.0.0.1:1", rejection: "no", name: "one"}

// Without it: two versions of the program could not talk to each other during an upgrade.
func TestWireFormatIsGolden(t *testing.T) {
	golden := func(got []byte, want string) {
		t.Helper()
		if hex.EncodeToString(got) != want {
			t.Errorf("%x\nwant %s", got, want)
		}
	}
	golden(AppendFrame(nil, someFrame), "01030100070000000807060504030201140500000400000093bcee8f626f6479")
	golden(appendHello(nil, someHello), "53435249504e455428000100020002090000000000000003632d31036e2d310b3132372e302e302e313a31026e6f036f6e6596c98a8f")
	f, err := ReadFrame(bytes.NewReader(AppendFrame(nil, someFrame)))
	if err != nil || !reflect.DeepEqual(f, someFrame) {
		t.Errorf("%+v, %v", f, err)
	}
	h, err := readHello(bytes.NewReader(appendHello(nil, someHello)))
	if err != nil || h != someHello {
		t.Errorf("%+v, %v", h, err)
	}
}

// Without it: a bit that a network changed would become part of the log.
func TestEveryChangedByteIsNoticed(t *testing.T) {
	whole := AppendFrame(nil, someFrame)
	for i := range whole {
		b := bytes.Clone(whole)
		b[i] ^= 4
		if f, err := ReadFrame(bytes.NewReader(b)); err == nil {
			t.Errorf("byte %d: %+v", i, f)
		}
	}
	long := AppendFrame(nil, Frame{Body: make([]byte, BodyBytesMax+1)})
	if _, err := ReadFrame(bytes.NewReader(long)); !errors.Is(err, ErrCorrupt) {
		t.Errorf("a body above the limit: %v", err)
	}
}

func FuzzFrame(f *testing.F) {
	f.Add(AppendFrame(nil, someFrame))
	f.Add(AppendFrame(nil, Frame{}))
	f.Add([]byte("GET / HTTP/1.1\r\n\r\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		got, err := ReadFrame(bytes.NewReader(b))
		if err != nil {
			return
		}
		if again := AppendFrame(nil, got); !bytes.Equal(again[4:], b[4:len(again)]) {
			t.Errorf("%x became %x", b, again)
		}
	})
}

func FuzzHello(f *testing.F) {
	f.Add(appendHello(nil, someHello))
	f.Add(appendHello(nil, hello{}))
	f.Add([]byte("GET / HTTP/1.1\r\n\r\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		h, err := readHello(bytes.NewReader(b))
		if err != nil {
			return
		}
		again, err := readHello(bytes.NewReader(appendHello(nil, h)))
		if err != nil || again != h {
			t.Errorf("%+v became %+v, %v", h, again, err)
		}
	})
}
