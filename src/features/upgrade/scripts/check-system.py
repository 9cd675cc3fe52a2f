"""Answers with what decides whether this node can run another version of RKE2."""

from __future__ import annotations

from lib import machine_system, node

node.answer(machine_system.describe())
