package main

import (
	"bufio"
	"fmt"
	"os"
	"strings"
)

func forEachRecord(send func(key, value string)) {
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		key, value, _ := strings.Cut(input.Text(), " ")
		send(key, value)
	}
}

func report(value any, err error) {
	if err == nil {
		fmt.Printf("ACKED %s\n", value)
	} else {
		fmt.Printf("FAILED %s %v\n", value, err)
	}
}
