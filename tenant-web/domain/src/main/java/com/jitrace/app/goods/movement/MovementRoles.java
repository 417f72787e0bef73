package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.command.CorrectGoods;
import com.jitrace.app.goods.movement.command.CorrectRecord;
import com.jitrace.app.goods.movement.command.FillCases;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.movement.command.PackGoods;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.movement.command.RecordStep;
import com.jitrace.app.goods.movement.command.ReleaseAndPackGoods;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.ReleaseRange;
import com.jitrace.app.goods.movement.command.ReturnGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.movement.command.StepForPartner;
import com.jitrace.app.goods.movement.command.TransferGoods;
import com.jitrace.app.goods.movement.command.UnpackGoods;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

/** Which roles may record which act. */
@Dependent
public class MovementRoles {

    private final MovementQueries movementQueries;
    private final UnitOfWork unitOfWork;

    @Inject
    MovementRoles(MovementQueries movementQueries, UnitOfWork unitOfWork) {
        this.unitOfWork = unitOfWork;
        this.movementQueries = movementQueries;
    }

    /** For the signed-in user; call it outside transactions. */
    public boolean allow(Act act) {
        SignedInUser who = unitOfWork.user();
        return who.has(Role.BRAND_ADMIN)
                || who.has(Role.BRAND_USER)
                || switch (act) {
                    case SHIP, RECEIVE, PACK, OBSERVE, CANCEL -> who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER);
                    case SELL, RETURN -> who.has(Role.DISTRIBUTOR);
                    case UNPACK, CORRECT ->
                        who.has(Role.DISTRIBUTOR) || (who.has(Role.SUPPLIER) && isContractManufacturer());
                    case ASSEMBLE, DISASSEMBLE, DESTROY -> who.has(Role.SUPPLIER);
                    case RELEASE -> (who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER)) && isContractManufacturer();
                    default -> false;
                };
    }

    /** Whether the user may record steps for the brand's partners. */
    public static boolean allowForPartners(UnitOfWork unitOfWork) {
        return unitOfWork.user().has(Role.BRAND_ADMIN) || unitOfWork.user().has(Role.BRAND_USER);
    }

    private boolean isContractManufacturer() {
        return unitOfWork.readDatabaseOf(unitOfWork.user().organisation(), movementQueries::hasAuthorisationToRelease);
    }

    public void require(Act act) {
        if (!allow(act)) {
            throw new AccessDeniedException("your role does not allow this");
        }
    }

    void require(MovementCommand command) {
        require(act(command));
    }

    private static Act act(MovementCommand command) {
        return switch (command) {
            case StepForPartner(MovementCommand step) -> act(step);
            case ReleaseGoods release -> Act.RELEASE;
            case ReleaseRange release -> Act.RELEASE;
            case ReleaseAndPackGoods both -> Act.RELEASE;
            case NameLotCommand name -> Act.RELEASE;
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
            case CorrectGoods correct -> Act.CORRECT;
        };
    }
}
