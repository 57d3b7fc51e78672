package wire

import (
	"strconv"
	"strings"
)

// What a code brings along that was used before, here or elsewhere. It is said in the fields in
// which an answer shows it, so that what was read can be sent back.

// Origins of the money on a gift card.
const (
	OriginSold     = "SOLD"
	OriginGiven    = "GIVEN_AWAY"
	OriginGoodwill = "GOODWILL"
	// OriginBrought is for money that the card had before it came here.
	OriginBrought = "BROUGHT_ALONG"
)

// Person names a customer as other servers know the same one, too. ID is this server's.
type Person struct {
	ID       string `json:"id,omitempty" max:"255"`
	SourceID string `json:"source_id,omitempty" max:"255"`
	Email    string `json:"email,omitempty"`
	Phone    string `json:"phone,omitempty"`
}

func (p *Person) nameAlone() *string { return &p.SourceID }

// Customer is the person as a request names one.
func (p *Person) Customer() *Customer {
	return &Customer{ID: p.ID, SourceID: p.SourceID, Email: p.Email, Phone: p.Phone}
}

// HasHolder reports a new code that is for somebody.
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

// Users are who used a code. In a voucher the list is behind a pointer: without one nobody said
// who it was, and an empty list says that nobody is known.
type Users []UsedBy

// Person is who it was.
func (u *UsedBy) Person() Person { return Person{u.ID, u.SourceID, u.Email, u.Phone} }

// Uses is how often.
func (u *UsedBy) Uses() int64 { return max(u.Quantity, 1) }

// AppendUsers appends the list as JSON, the form in which a column has it.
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

// UsersBytesMax bounds a list of users in a file: it stands in one cell, and a line has at most
// 1 MiB.
const UsersBytesMax = 900 << 10

// ParseUsers reads who used a code: the list that AppendUsers writes, or names as people write
// them, anna:2; bert@example.com. A name with an @ is an e-mail address, one of a + and digits is
// a phone, others are source ids. Without a number it is one use.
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
