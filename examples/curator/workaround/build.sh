#!/bin/sh
# This example has its own jar, because another class would change the digests of the other examples' plans.
cd "$(dirname "$0")" && exec ../build.sh "$PWD/examples.jar" Workaround.java
