package main

import "time"

// The systems, by the names that reports give them.
const (
	systemScrip   = "Scrip"
	systemFloor   = "floor"
	systemService = "Go service on Redis"
)

// responseTimeout also bounds the final drain.
const responseTimeout = 10 * time.Second
