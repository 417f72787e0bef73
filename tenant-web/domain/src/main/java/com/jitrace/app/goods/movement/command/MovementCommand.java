package com.jitrace.app.goods.movement.command;

/** A step with goods that a user asks for; {@code MovementService} checks and records it. */
public sealed interface MovementCommand
        permits ReleaseGoodsCommand,
                ReleaseRangeCommand,
                ShipGoodsCommand,
                ReceiveGoodsCommand,
                SellGoodsCommand,
                ReturnGoodsCommand,
                PackGoodsCommand,
                ReleaseAndPackCommand,
                FillCasesCommand,
                UnpackGoodsCommand,
                CorrectGoodsCommand,
                CorrectRecordCommand,
                SiteTransferCommand,
                MovementOnBehalfCommand,
                NameLotCommand,
                RecordStepCommand {}
