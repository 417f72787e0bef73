package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.command.CorrectRecord;
import com.jitrace.app.goods.movement.command.FillCases;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.NameLot;
import com.jitrace.app.goods.movement.command.PackGoods;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.movement.command.RecordStep;
import com.jitrace.app.goods.movement.command.ReleaseAndPackGoods;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.ReleaseRange;
import com.jitrace.app.goods.movement.command.ReturnGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.movement.command.TransferGoods;
import com.jitrace.app.goods.movement.command.UnpackGoods;
import com.jitrace.app.organisation.account.NotAllowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.chain.entry.Act;

/** Which roles may record which act. */
public final class MovementRoles {

    private MovementRoles() {}

    public static boolean allow(SignedIn who, Act act) {
        return who.has(Role.BRAND_ADMIN)
                || who.has(Role.BRAND_USER)
                || switch (act) {
                    case SHIP, RECEIVE, PACK, OBSERVE -> who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER);
                    case SELL, RETURN, UNPACK, CORRECT -> who.has(Role.DISTRIBUTOR);
                    case ASSEMBLE, DISASSEMBLE, DESTROY -> who.has(Role.SUPPLIER);
                    default -> false;
                };
    }

    static void require(SignedIn who, Act act) {
        if (!allow(who, act)) {
            throw new NotAllowed("your role does not allow this");
        }
    }

    static void require(SignedIn who, MovementCommand command) {
        require(
                who,
                switch (command) {
                    case ReleaseGoods release -> Act.RELEASE;
                    case ReleaseRange release -> Act.RELEASE;
                    case ReleaseAndPackGoods both -> Act.RELEASE;
                    case NameLot name -> Act.RELEASE;
                    case PackGoods pack -> Act.PACK;
                    case FillCases fill -> Act.PACK;
                    case UnpackGoods unpack -> Act.UNPACK;
                    case ShipGoods ship -> Act.SHIP;
                    case TransferGoods transfer -> Act.SHIP;
                    case ReceiveGoods receive -> Act.RECEIVE;
                    case SellGoods sell -> Act.SELL;
                    case ReturnGoods back -> Act.RETURN;
                    case RecordStep step -> Act.OBSERVE;
                    case CorrectRecord correct -> Act.CORRECT;
                });
    }
}
