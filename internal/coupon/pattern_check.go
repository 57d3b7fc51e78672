package coupon

import "strings"

// A check character detects typos without a lookup. Characters are numbered from 0 in charset
// order. Going left from the check character, every second value is multiplied by the smallest
// factor above 1 that is coprime with the charset size. The total, including the check character,
// is a multiple of that size.
//
// This detects any single wrong character and, for odd sizes such as the default, adjacent
// transpositions.

// checkFactor is the factor of every second character.
func checkFactor(size int) int {
	factor := 2
	for gcd(factor, size) != 1 {
		factor++
	}
	return factor
}

func gcd(a, b int) int {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

// checkSum is the sum without the check character. numbers are those of the random
// characters.
func checkSum(numbers []int, size int) int {
	sum, factor := 0, checkFactor(size)
	for i := range numbers {
		n := numbers[len(numbers)-1-i]
		if i%2 == 0 {
			n *= factor
		}
		sum = (sum + n) % size
	}
	return sum
}

func (p *CodePattern) checkCharacter(drawn []byte) byte {
	numbers := make([]int, len(drawn))
	for i, c := range drawn {
		numbers[i] = strings.IndexByte(p.charset, c)
	}
	size := len(p.charset)
	return p.charset[(size-checkSum(numbers, size))%size]
}

// Mistyped reports whether text has the pattern's shape but fails its check character. It is false
// for patterns without one.
func (p *CodePattern) Mistyped(text string, rules CodeRules) bool {
	if !p.check {
		return false
	}
	same := func(a, b string) bool { return rules.foldASCII(a) == rules.foldASCII(b) }
	text = strings.TrimSpace(text)
	charset := rules.foldASCII(p.charset)
	var numbers []int
	for i, literal := range p.literals {
		if len(text) < len(literal) || !same(text[:len(literal)], literal) {
			return false
		}
		if text = text[len(literal):]; i == len(p.literals)-1 {
			break
		}
		if text == "" || text[0] <= ' ' || text[0] >= 0x7f {
			return false
		}
		numbers = append(numbers, strings.IndexByte(charset, rules.foldASCII(text[:1])[0]))
		text = text[1:]
	}
	if text != "" {
		return false
	}
	for _, n := range numbers {
		if n < 0 {
			return true // no code of the pattern has this character
		}
	}
	last := len(numbers) - 1
	return (checkSum(numbers[:last], len(p.charset))+numbers[last])%len(p.charset) != 0
}
