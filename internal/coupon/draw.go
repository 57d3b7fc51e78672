package coupon

import (
	"fmt"
	"io"
)

// drawRoundsMax bounds rejection sampling, to detect a broken source. Each round rejects under half
// on average, so about a dozen suffice.
const drawRoundsMax = 64

// Draw appends a random code to dst. random must be cryptographically secure if codes have value.
// Rejection sampling avoids modulo bias.
//
// The code may be reserved or already exist, so the caller must check it with ParseNew and retry.
// On error, dst is returned unchanged.
func (p *CodePattern) Draw(random io.Reader, dst []byte) ([]byte, error) {
	drawn, err := p.drawCharacters(random)
	if err != nil {
		return dst, err
	}
	if p.check {
		drawn = append(drawn, p.checkCharacter(drawn))
	}
	for i, c := range drawn {
		dst = append(dst, p.literals[i]...)
		dst = append(dst, c)
	}
	return append(dst, p.literals[len(drawn)]...), nil
}

func (p *CodePattern) drawCharacters(random io.Reader) ([]byte, error) {
	size := len(p.charset)
	limit := 256 - 256%size
	drawn := make([]byte, 0, p.Random())
	pool := make([]byte, p.Random())
	for round := 0; len(drawn) < p.Random(); round++ {
		if round == drawRoundsMax {
			return nil, fmt.Errorf("draw a code: %w: %d rounds without enough characters", ErrRandomSource, round)
		}
		open := pool[:p.Random()-len(drawn)]
		if _, err := io.ReadFull(random, open); err != nil {
			return nil, fmt.Errorf("draw a code: %w: %w", ErrRandomSource, err)
		}
		for _, b := range open {
			if int(b) < limit {
				drawn = append(drawn, p.charset[int(b)%size])
			}
		}
	}
	return drawn, nil
}
