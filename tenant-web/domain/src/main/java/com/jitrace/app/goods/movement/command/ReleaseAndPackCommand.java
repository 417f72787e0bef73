package com.jitrace.app.goods.movement.command;

/**
 * Packs, but first releases the items that are not released yet.
 */
public record ReleaseAndPackCommand(PackGoodsCommand packing) implements MovementCommand {}
