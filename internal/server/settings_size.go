package server

import (
	"fmt"
	"strconv"
	"strings"
)

// ByteSize is a number of bytes, written as 512MiB, 12GiB or 1000000.
type ByteSize uint64

// sizeUnits is ordered largest first.
var sizeUnits = [...]struct {
	name  string
	bytes uint64
}{{"TiB", 1 << 40}, {"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}, {"B", 1}}

// UnmarshalText parses a size. Decimal units are rejected as ambiguous.
func (b *ByteSize) UnmarshalText(text []byte) error {
	number, factor := string(text), uint64(1)
	for _, u := range sizeUnits {
		if n, ok := strings.CutSuffix(number, u.name); ok {
			number, factor = strings.TrimSpace(n), u.bytes
			break
		}
	}
	n, err := strconv.ParseUint(number, 10, 63)
	if err != nil || n > (1<<63-1)/factor {
		return fmt.Errorf("%q is not a size such as 512MiB", text)
	}
	*b = ByteSize(n * factor)
	return nil
}

// BudgetSize is a size, or auto, which is the zero value.
type BudgetSize ByteSize

// BudgetMin fits an empty data directory and a few codes.
const BudgetMin = 1 << 20

// UnmarshalText reads a size that is enough for an empty data directory, or auto.
func (b *BudgetSize) UnmarshalText(text []byte) error {
	if string(text) == "auto" {
		*b = 0
		return nil
	}
	if err := (*ByteSize)(b).UnmarshalText(text); err != nil {
		return fmt.Errorf("%w, or auto", err)
	}
	if *b < BudgetMin {
		return fmt.Errorf("--memory-budget is %d bytes, but must be at least %s, or auto: include a unit, such as 4GiB", uint64(*b), ByteSize(BudgetMin))
	}
	return nil
}

func (b BudgetSize) String() string {
	if b == 0 {
		return "auto"
	}
	return ByteSize(b).String()
}

// String prints the size in the largest unit that divides it.
func (b ByteSize) String() string {
	for _, u := range sizeUnits {
		if b != 0 && uint64(b)%u.bytes == 0 {
			return strconv.FormatUint(uint64(b)/u.bytes, 10) + u.name
		}
	}
	return "0"
}
