package linear

import (
	"fmt"
	"strings"

	"github.com/anishathalye/porcupine"
)

// OrderKind is the type of a multi-code operation.
type OrderKind uint8

// Kinds of operations on several codes.
const (
	RedeemAll   OrderKind = iota // redeem Codes with Key, and use up Session
	RollbackAll                  // roll back Order
	Reserve                      // reserve Codes for Session
	Release                      // release the one code in Codes from Session
	Count                        // read the one code in Codes
)

// OrderUses is how often each code of an order's history may be used.
const OrderUses = 2

// OrderInput is a request about codes that are used together. A code is one letter from
// a to d, so that Codes is "ac" for two of them.
type OrderInput struct {
	Kind    OrderKind
	Codes   string
	Key     string
	Session string
	Order   string // of a RollbackAll: the id that the order got
}

// OrderOutput is the response to an OrderInput.
type OrderOutput struct {
	Refusal    Outcome
	Order      string // of a RedeemAll that succeeded
	Replayed   bool
	Used, Held int64 // of a Count
}

// orderState is all codes at one moment, comparable with ==.
type orderState struct {
	used   [4]int64
	orders string // lines "key\torder\tcodes\tr", oldest first; r if rolled back
	holds  string // lines "session\tcodes", oldest first
}

func orderModel() porcupine.Model {
	return porcupine.Model{
		Init: func() any { return orderState{} },
		Step: func(st, in, out any) (bool, any) {
			s, i, o := st.(orderState), in.(OrderInput), out.(OrderOutput)
			ok := s.step(&i, &o)
			return ok, s
		},
		DescribeOperation: func(in, out any) string { return fmt.Sprintf("%+v -> %+v", in, out) },
	}
}

// step applies an operation and reports whether its response is legal.
func (s *orderState) step(i *OrderInput, o *OrderOutput) bool {
	switch i.Kind {
	case RedeemAll:
		if line := find(s.orders, 0, i.Key); line != nil {
			if line[3] == "r" {
				return o.Refusal == RolledBack
			}
			return o.Replayed && o.Refusal == OK && line[1] == o.Order
		}
		if o.Refusal != OK || o.Replayed || s.outcome(i) != OK {
			return !o.Replayed && o.Refusal != OK && o.Refusal == s.outcome(i)
		}
		s.count(i.Codes, 1)
		s.orders += i.Key + "\t" + o.Order + "\t" + i.Codes + "\t\n"
		s.holds = without(s.holds, i.Session)
	case RollbackAll:
		line := find(s.orders, 1, i.Order)
		if line == nil || line[3] == "r" {
			return line != nil && o.Refusal == RolledBack
		}
		s.count(line[2], -1)
		whole := strings.Join(line, "\t") + "\n"
		s.orders = strings.Replace(s.orders, whole, strings.TrimSuffix(whole, "\n")+"r\n", 1)
		return o.Refusal == OK
	case Reserve:
		if outcome := s.outcome(i); outcome != OK || o.Refusal != OK {
			return o.Refusal == outcome
		}
		s.holds = without(s.holds, i.Session) + i.Session + "\t" + i.Codes + "\n"
	case Release:
		if f := find(s.holds, 0, i.Session); f != nil {
			s.holds = without(s.holds, i.Session)
			if rest := strings.Replace(f[1], i.Codes, "", 1); rest != "" {
				s.holds += i.Session + "\t" + rest + "\n"
			}
		}
	case Count:
		return o.Used == s.used[i.Codes[0]-'a'] && o.Held == s.held(i.Codes[0], "")
	}
	return o.Refusal == OK
}

// outcome gives Exhausted precedence over Locked.
func (s *orderState) outcome(i *OrderInput) Outcome {
	locked := OK
	for _, c := range []byte(i.Codes) {
		switch used := s.used[c-'a']; {
		case used >= OrderUses:
			return Exhausted
		case used+s.held(c, i.Session) >= OrderUses:
			locked = Locked
		}
	}
	return locked
}

func (s *orderState) count(codes string, by int64) {
	for _, c := range []byte(codes) {
		s.used[c-'a'] += by
	}
}

// held is how much of a code other sessions hold.
func (s *orderState) held(code byte, session string) (n int64) {
	for line := range strings.Lines(s.holds) {
		if name, codes, _ := strings.Cut(line, "\t"); name != session && strings.IndexByte(codes, code) >= 0 {
			n++
		}
	}
	return n
}

// find returns the fields of the line that has a value in one of them, or nil.
func find(lines string, field int, value string) []string {
	for line := range strings.Lines(lines) {
		if f := strings.Split(strings.TrimSuffix(line, "\n"), "\t"); f[field] == value {
			return f
		}
	}
	return nil
}

func without(holds, session string) string {
	var b strings.Builder
	for line := range strings.Lines(holds) {
		if !strings.HasPrefix(line, session+"\t") {
			b.WriteString(line)
		}
	}
	return b.String()
}
