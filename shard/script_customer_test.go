package shard

import (
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Lines about customers. Further names stand behind also=, joined by "+"; an upper-case
// one is a source id, one that begins with "@" an e-mail address. So do those who are
// merged, behind merge=:
//
//	customer ann also=@ann+ANN-2
//	change ann merge=guest+other accounts

func (sc *script) names(a args) (names []tables.Name) {
	for name := range strings.SplitSeq(a.opts["also"], "+") {
		kind := tables.NamePhone
		switch {
		case name == "":
			continue
		case name[0] == '@':
			kind = tables.NameEmail
		case strings.ToUpper(name) == name:
			kind = tables.NameSource
		}
		names = append(names, tables.Name{Hash: sc.source(name), Kind: kind})
	}
	return names
}

// newCustomer is a customer who is to be created; a guest when the line says so.
func (sc *script) newCustomer(name string, a args) *Customer {
	profile, ok := a.opts["profile"]
	if !ok {
		profile = name
	}
	return &Customer{Project: uint32(a.num("project", 1)), Source: sc.source(name), Profile: []byte(profile), Names: sc.names(a),
		Fresh: a.has("fresh") || a.has("also"), Minted: a.has("guest") || a.has("nameless") || name[0] == '@', Nameless: a.has("nameless"),
		Email: name[0] == '@'}
}

func (sc *script) customerLine(verb string, a args) string {
	name := a.names[0]
	if verb == "customer" {
		if !a.has("profile") {
			a.opts["profile"] = ""
		}
		out := sc.send(AppendCustomer(sc.head(journal.KindCustomer, sc.source(name).Slot(), a), sc.newCustomer(name, a)), name)
		if id := sc.named[name].ID; id != (coupon.ID{}) {
			sc.customers[name] = id
		}
		return out
	}
	q := Customer{Project: uint32(a.num("project", 1)), ID: sc.customers[name], Profile: []byte(a.opts["profile"]),
		Names: sc.names(a), Accounts: a.has("accounts")}
	for other := range strings.SplitSeq(a.opts["merge"], "+") {
		if id, ok := sc.customers[other]; ok {
			row := sc.s.tables.Customers.ByID(id)
			m := journal.Merged{ID: id, Version: 1}
			if row.Exists() {
				m.Version = row.Version() - uint32(a.num("behind", 0))
			}
			q.Merged = append(q.Merged, m)
		}
	}
	return sc.send(AppendCustomer(sc.head(journal.KindCustomer, q.ID.Slot, a), &q), "")
}

// namedLine says who has a name, by the names of the script's customers.
func (sc *script) namedLine(a args) string {
	known := sc.s.Named(sc.source(a.names[0]))
	if known.ID == (coupon.ID{}) {
		return "nobody"
	}
	var v tables.CustomerView
	if !sc.s.Customer(1, known.ID, &v) {
		return "somebody of another project"
	}
	who := "unknown"
	for _, name := range []string{"ann", "bob", "guest", "other"} {
		if sc.customers[name] == known.ID {
			who = name
		}
	}
	if known.Email {
		who += " email"
	}
	return fmt.Sprintf("%s guest=%v names=%d persons=%d profile=%s", who, known.Guest, v.Names, len(sc.s.Persons(known.ID)), v.Profile)
}
