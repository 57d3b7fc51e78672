package wire

import (
	"strconv"
	"strings"
)

// Prior usage of an imported code. It uses the response fields, so responses can be imported.

// Origins of the money on a gift card.
const (
	OriginSold     = "SOLD"
	OriginGiven    = "GIVEN_AWAY"
	OriginGoodwill = "GOODWILL"
	// OriginBrought marks an imported balance.
	OriginBrought = "BROUGHT_ALONG"
)

// Person identifies a customer across servers. Only ID is local.
type Person struct {
	ID       string `json:"id,omitempty" max:"255"`
	SourceID string `json:"source_id,omitempty" max:"255"`
	Email    string `json:"email,omitempty"`
	Phone    string `json:"phone,omitempty"`
}

func (p *Person) shorthand() *string { return &p.SourceID }

// Customer converts p to a request Customer.
func (p *Person) Customer() *Customer {
	return &Customer{ID: p.ID, SourceID: p.SourceID, Email: p.Email, Phone: p.Phone}
}

// HasHolder reports whether the code has an owner.
func (v *VoucherCreate) HasHolder() bool {
	return v.HolderID != "" || v.Holder != nil && *v.Holder != Person{}
}

// UsedBy is how often one customer has used a code.
type UsedBy struct {
	ID       string `json:"id,omitempty" max:"255"`
	SourceID string `json:"source_id,omitempty" max:"255"`
	Email    string `json:"email,omitempty"`
	Phone    string `json:"phone,omitempty"`
	Quantity int64  `json:"quantity,omitempty"` // absent: once
}

// Users lists a code's past users. In a voucher, a nil pointer means unspecified and an empty list
// means unknown.
type Users []UsedBy

// Person returns the customer's identity.
func (u *UsedBy) Person() Person { return Person{u.ID, u.SourceID, u.Email, u.Phone} }

// Uses returns the usage count, at least 1.
func (u *UsedBy) Uses() int64 { return max(u.Quantity, 1) }

// AppendUsers appends users as JSON, the format of the CSV column.
func AppendUsers(dst []byte, users Users) []byte {
	w := writer{buf: dst}
	users.append(&w)
	return w.buf
}

func (u Users) append(w *writer) {
	w.buf = append(w.buf, '[')
	for i := range u {
		w.comma()
		u[i].append(w)
	}
	w.closeList()
}

// UsersBytesMax limits the users cell so that its row fits in 1 MiB.
const UsersBytesMax = 900 << 10

// ParseUsers parses the output of AppendUsers or a list such as "anna:2; bert@example.com". A name
// with @ is an email address, + and digits a phone number, and anything else a source ID. Counts
// default to 1.
func ParseUsers(cell string) (Users, *FieldError) {
	cell = strings.TrimSpace(cell)
	if strings.HasPrefix(cell, "[") {
		var list struct {
			Users Users `json:"users" most:"10000"`
		}
		if err := Decode([]byte(`{"users":`+cell+`}`), &list); err != nil {
			return nil, fieldErr(KeyInvalidPayload, "", "%v", err)
		}
		return list.Users, nil
	}
	users := Users{}
	for name := range strings.FieldsFuncSeq(cell, func(c rune) bool { return strings.ContainsRune(";,|\n", c) }) {
		u := UsedBy{Quantity: 1}
		if name = strings.TrimSpace(name); name == "" {
			continue
		}
		if i := strings.LastIndexByte(name, ':'); i > 0 {
			if n, err := strconv.ParseInt(strings.TrimSpace(name[i+1:]), 10, 64); err == nil && n > 0 {
				name, u.Quantity = strings.TrimSpace(name[:i]), n
			}
		}
		switch {
		case len(name) > IDBytesMax:
			return nil, fieldErr(KeyInvalidPayload, "", "has a name longer than %d bytes", IDBytesMax)
		case strings.Contains(name, "@"):
			u.Email = name
		case name[0] == '+' && strings.Trim(name, "+0123456789 -()") == "":
			u.Phone = name
		default:
			u.SourceID = name
		}
		users = append(users, u)
	}
	return users, nil
}
